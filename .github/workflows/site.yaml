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
    - uses: actions/setup-python@6d4fd22b20465ccc0f7354476588e8df7c9ca0e0  # v7.1.0
      with: {python-version-file: pyproject.toml}
    - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce  # v7.2.0
      with: {node-version-file: tests/browser/package.json}
    - run: make site
    - uses: actions/upload-pages-artifact@184611a949513b20f61dfa428290541c8711cfdf  # v5.0.1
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
      uses: actions/deploy-pages@368f82528645a54fb793d4d04e342629a3f51346  # v5.0.1
