name: scenarios
on:
  schedule: [{ cron: "17 2 * * 1-5" }]
  workflow_dispatch:
permissions: { contents: read }
jobs:
  scenario:
    strategy:
      fail-fast: false
      matrix:
        name: [services, use, change, restore, upgrade, compute, ha]
    uses: ./.github/workflows/test.yml
    with:
      target: test SCENARIO=${{ matrix.name }}
      name: ${{ matrix.name }}
