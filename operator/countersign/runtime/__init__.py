"""The operator's process: Kopf, the work queue and the watches.

They decide when a request is processed. ``lifecycle`` decides what happens to it.
"""
