"""What a rollback needs besides its steps: which steps to spare, and the wait for the recovery.

``rollback_order.py`` in the parent package chooses the steps, and ``StepRunner`` runs them.
"""
