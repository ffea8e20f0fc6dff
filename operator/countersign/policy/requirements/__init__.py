"""What a policy can require: one module for each subject of ``spec.require``."""
