name: images
on:
  push: { tags: ["v*"] }
permissions: { contents: write, packages: write }
jobs:
  images:
    runs-on: ubuntu-24.04
    container: { image: "debian:12", options: --privileged }
    timeout-minutes: 120
    steps:
      - run: apt-get update && apt-get install --yes --no-install-recommends git make ca-certificates
      - uses: actions/checkout@v5
      - uses: actions/setup-go@v6
        with: { go-version: "1.26", cache: false }
      - uses: actions/setup-node@v5
        with: { node-version: "20" }
      - run: npm ci && sh lib/prerequisites.sh registry
      - run: echo "$TOKEN" | skopeo login ghcr.io --username "$GITHUB_ACTOR" --password-stdin
        env: { TOKEN: "${{ secrets.GITHUB_TOKEN }}" }
      - run: cli/genestack images push "ghcr.io/$GITHUB_REPOSITORY_OWNER/genestack" --all
      - run: |
          mkdir contents
          cli/genestack images build --all > built
          while read -r image _; do
            cli/genestack images contents "$image" > "contents/$(echo "$image" | tr : -).spdx.json"
          done < built
      - uses: softprops/action-gh-release@v2
        with: { files: contents/* }
  # Does not hold back the images: unmaintained releases always have findings, and upgrades pass through them.
  audit:
    runs-on: ubuntu-24.04
    permissions: { contents: read }
    steps:
      - uses: actions/checkout@v5
      - run: |
          status=0
          for lock in images/requirements/*20[0-9][0-9].[12].txt; do
            # Only the lock files of images have hashes.
            grep --quiet -e --hash "$lock" || continue
            echo "$lock"
            pipx run pip-audit==2.9.0 --disable-pip --require-hashes --requirement "$lock" || status=1
          done
          exit "$status"
