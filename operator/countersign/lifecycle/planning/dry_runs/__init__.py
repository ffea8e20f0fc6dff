"""What one dry run needs: its operation, its target, and what earlier steps and requests leave."""
