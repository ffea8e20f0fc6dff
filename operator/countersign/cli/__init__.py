"""The command lines: ``countersign`` and the plugin ``kubectl countersign``."""
