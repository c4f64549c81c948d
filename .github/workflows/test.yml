name: test
on:
  push: { branches: [main] }
  pull_request:
  workflow_call:
    inputs:
      target: { type: string, required: true }
      name: { type: string, required: true }
permissions: { contents: read }
jobs:
  test:
    runs-on: ubuntu-24.04
    container:
      image: debian:12
      options: --privileged
      volumes:
        - /usr/local/lib/android:/unused/android
        - /usr/local/.ghcup:/unused/haskell
        - /usr/share/dotnet:/unused/dotnet
        - /usr/share/swift:/unused/swift
    timeout-minutes: 240
    steps:
      - name: Free the disk space of the runner's other toolchains
        run: find /unused -mindepth 2 -delete
      - run: apt-get update && apt-get install --yes --no-install-recommends git make ca-certificates
      - uses: actions/checkout@v5
        # The linters ask git which files are new.
        with: { fetch-depth: 0, persist-credentials: false }
      # The workspace belongs to the runner's user, and the steps run as root.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/setup-go@v6
        with: { go-version: "1.26", cache: false }
      - uses: actions/setup-node@v5
        with: { node-version: "20" }
      - run: make ${{ inputs.target || 'test' }}
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v4
        with:
          name: results-${{ inputs.name || 'test' }}
          path: test/results.tsv
