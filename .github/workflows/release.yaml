name: Release
on:
  push: {tags: ["v*"]}
permissions: {contents: read}

jobs:
  release:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    permissions:
      contents: write  # the release and its files
      packages: write  # the image and the chart
      id-token: write  # the signature, which needs no key
    env:
      GH_TOKEN: ${{ github.token }}
      OWNER: ${{ github.repository_owner }}
      REPOSITORY: ${{ github.server_url }}/${{ github.repository }}
      TAG: ${{ github.ref_name }}
    steps:
    - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
    - uses: docker/setup-qemu-action@99012661954931238ded8c8b007157a8430204e1  # v4.4.0
      with: {platforms: arm64}
    - run: docker login ghcr.io --username="$OWNER" --password-stdin <<< "$GH_TOKEN"
    - uses: actions/setup-python@6d4fd22b20465ccc0f7354476588e8df7c9ca0e0  # v7.1.0
      with: {python-version-file: pyproject.toml}
    - run: make release REGISTRY="ghcr.io/${OWNER,,}"
