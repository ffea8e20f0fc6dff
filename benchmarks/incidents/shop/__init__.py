"""Hand-designed incidents in a small shop of nginx, an application on gunicorn, and Redis.

- `shop.yaml` and `app.py` are the shop, and `incidents.yaml` lists its incidents.
- `scenario.py` defines the fields of an incident, and compares a result with its expectation.
- `run.py` runs one incident in a cluster.
"""
