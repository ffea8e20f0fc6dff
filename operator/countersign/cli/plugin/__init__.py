"""The plugin ``kubectl countersign``: its commands, their inputs and their output.

The commands parse options and print results. ``countersign.client`` sends the requests to the API
server, with the user's own credentials.
"""
