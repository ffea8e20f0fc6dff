apiVersion: v2
name: web
version: 1.0.0
description: The chart of the generated weeks. ../week.py generates its values.
