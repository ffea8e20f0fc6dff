name: Site
on:
  push: {branches: [main]}
  workflow_dispatch:
permissions: {contents: read}
concurrency: {group: site}

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
    - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
    - uses: actions/setup-python@a309ff8b426b58ec0e2a45f0f869d46889d02405  # v6.2.0
      with: {python-version-file: pyproject.toml}
    - uses: actions/setup-node@48b55a011bda9f5d6aeb4c2d9c7362e8dae4041e  # v6.4.0
      with: {node-version-file: tests/browser/package.json}
    - run: make site
    - uses: actions/upload-pages-artifact@fc324d3547104276b827a68afc52ff2a11cc49c9  # v5.0.0
      with: {path: dist/site}

  # A separate job, so that the packages that build the site do not get these permissions.
  publish:
    needs: build
    if: github.event.repository.has_pages  # In a new repository or a fork, Pages is off.
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      pages: write  # the site
      id-token: write  # the proof of which branch it comes from
    environment:
      name: github-pages
      url: ${{ steps.pages.outputs.page_url }}
    steps:
    - id: pages
      uses: actions/deploy-pages@cd2ce8fcbc39b97be8ca5fce6e763baed58fa128  # v5.0.0
