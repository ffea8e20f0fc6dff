"""The warnings of a plan. ``rules.py`` lists them, and ``order.py`` ranks them."""
