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
    - uses: docker/setup-qemu-action@96fe6ef7f33517b61c61be40b68a1882f3264fb8  # v4.2.0
      with: {platforms: arm64}
    - run: docker login ghcr.io --username="$OWNER" --password-stdin <<< "$GH_TOKEN"
    - uses: actions/setup-python@a309ff8b426b58ec0e2a45f0f869d46889d02405  # v6.2.0
      with: {python-version-file: pyproject.toml}
    - run: make release REGISTRY="ghcr.io/${OWNER,,}"
