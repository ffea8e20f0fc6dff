"""What URLs and other controllers report of a change."""
