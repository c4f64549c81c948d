name: periodic
on:
  schedule: [{ cron: "17 2 * * 6" }]
  workflow_dispatch:
permissions: { contents: read }
jobs:
  part:
    strategy:
      fail-fast: false
      matrix:
        part: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20]
    uses: ./.github/workflows/test.yml
    with:
      target: test-periodic PART=${{ matrix.part }}/20
      name: periodic-${{ matrix.part }}
