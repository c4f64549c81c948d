name: preview
on: pull_request
permissions: { contents: read, pull-requests: write }
concurrency: { group: "preview-${{ github.event.number }}", cancel-in-progress: true }
jobs:
  preview:
    runs-on: ubuntu-24.04
    env:
      PULUMI_BACKEND_URL: ${{ secrets.PULUMI_BACKEND_URL }}
      PULUMI_CONFIG_PASSPHRASE: ${{ secrets.PULUMI_CONFIG_PASSPHRASE }}
    steps:
      # The merge, and its first parent: the branch that the pull request goes into.
      - uses: actions/checkout@v5
        with: { fetch-depth: 2 }
      - uses: actions/setup-go@v6
        with: { go-version: "1.26", cache: false }
      - uses: actions/setup-node@v5
        with: { node-version: "20" }
      - uses: pulumi/actions@v6
      - run: make charts
      # Against the cloud where its state can be read. Forks get no secrets.
      - id: plan
        run: |
          [ -n "$PULUMI_BACKEND_URL" ] || set -- --against HEAD^
          exec >plan.md 2>&1
          cli/genestack plan --stack base --markdown --policy-pack policy "$@"
          echo
          cli/genestack plan --stack aio --markdown --against HEAD^
      - if: ${{ !cancelled() && steps.plan.outcome != 'skipped' }}
        run: tee "$GITHUB_STEP_SUMMARY" <plan.md
      # Nor may they comment: their plan is the summary of this run.
      - if: ${{ !cancelled() && steps.plan.outcome != 'skipped' && github.event.pull_request.head.repo.full_name == github.repository }}
        run: gh pr comment ${{ github.event.number }} --body-file plan.md --edit-last --create-if-none
        env: { GH_TOKEN: "${{ github.token }}" }
