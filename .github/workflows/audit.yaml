name: Audit
on:
  pull_request:
  schedule:
  - cron: "23 4 * * 1"  # Vulnerabilities are also found in packages that have not changed.
permissions: {contents: read}

jobs:
  audit:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
    - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
    - uses: actions/setup-python@6d4fd22b20465ccc0f7354476588e8df7c9ca0e0  # v7.1.0
      with: {python-version-file: pyproject.toml}
    - run: make audit
