name: CI
on:
  push: {branches: [main]}
  pull_request:
permissions: {contents: read}
concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  list:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      suites: ${{ steps.list.outputs.suites }}
    steps:
    - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
    - id: list
      run: echo "suites=$(.ci/run --list)" >> "$GITHUB_OUTPUT"

  suite:
    name: ${{ matrix.suite }}
    needs: list
    runs-on: ubuntu-24.04
    timeout-minutes: 90  # Without a cache, a suite first builds Kubernetes and its other programs.
    strategy:
      fail-fast: false
      matrix:
        suite: ${{ fromJSON(needs.list.outputs.suites) }}
    env:
      SUITE: ${{ matrix.suite }}
      # The programs that the suite has built. Go's own caches take gigabytes.
      CACHED: |
        ~/.cache/countersign/*
        !~/.cache/countersign/go
        !~/.cache/countersign/released
    steps:
    - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
      with: {fetch-depth: 0}  # Tests install the releases from their commits.
    - id: cache
      uses: actions/cache/restore@55cc8345863c7cc4c66a329aec7e433d2d1c52a9  # v6.1.0
      with:
        path: ${{ env.CACHED }}
        key: ${{ runner.os }}-${{ matrix.suite }}-${{ hashFiles('devcluster/build/**', 'devcluster/programs/pins.py') }}
    - uses: actions/setup-python@6d4fd22b20465ccc0f7354476588e8df7c9ca0e0  # v7.1.0
      with: {python-version-file: pyproject.toml}
    - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce  # v7.2.0
      with: {node-version-file: tests/browser/package.json}
    - run: .ci/run "$SUITE"
    # Also after a test has failed: the next push would have to build everything again.
    - if: ${{ !cancelled() && steps.cache.outputs.cache-hit != 'true' }}
      uses: actions/cache/save@55cc8345863c7cc4c66a329aec7e433d2d1c52a9  # v6.1.0
      with:
        path: ${{ env.CACHED }}
        key: ${{ steps.cache.outputs.cache-primary-key }}

  macos:
    runs-on: macos-15
    timeout-minutes: 30
    steps:
    - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
    - uses: actions/setup-python@6d4fd22b20465ccc0f7354476588e8df7c9ca0e0  # v7.1.0
      with: {python-version-file: pyproject.toml}
    - run: make test-unit

  kind:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        kubernetes: ["1.37", "1.36", "1.35"]
    env:
      COUNTERSIGN_KUBERNETES: ${{ matrix.kubernetes }}
    steps:
    - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
    - uses: actions/setup-python@6d4fd22b20465ccc0f7354476588e8df7c9ca0e0  # v7.1.0
      with: {python-version-file: pyproject.toml}
    - run: make test-kind
