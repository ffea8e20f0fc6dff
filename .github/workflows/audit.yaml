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
    - uses: actions/setup-python@a309ff8b426b58ec0e2a45f0f869d46889d02405  # v6.2.0
      with: {python-version-file: pyproject.toml}
    - run: make audit
