"""The parts of ``ApprovalRequest``: what is stored, and what follows from it in each stage."""
