name: preview
on: pull_request
permissions: { contents: read, pull-requests: write }
concurrency: { group: "preview-${{ github.event.number }}", cancel-in-progress: true }
jobs:
  preview:
    runs-on: ubuntu-24.04
    # Holds the secrets. Give it required reviewers: the code of the pull request runs with them.
    environment: preview
    env:
      STACK: ${{ vars.PULUMI_STACK || 'base' }}
    steps:
      # The merge, and its first parent: the branch that the pull request goes into.
      - uses: actions/checkout@v5
        with: { fetch-depth: 2, persist-credentials: false }
      - uses: actions/setup-go@v6
        with: { go-version: "1.26", cache: false }
      - uses: actions/setup-node@v5
        with: { node-version: "20" }
      - uses: pulumi/actions@v6
      - run: make charts
      # The only step with credentials. Forks get none. Its errors go to the log, where GitHub masks secrets.
      - id: state
        env:
          PULUMI_BACKEND_URL: ${{ secrets.PULUMI_BACKEND_URL }}
          PULUMI_ACCESS_TOKEN: ${{ secrets.PULUMI_ACCESS_TOKEN }}
          PULUMI_CONFIG_PASSPHRASE: ${{ secrets.PULUMI_CONFIG_PASSPHRASE }}
          AWS_ACCESS_KEY_ID: ${{ secrets.AWS_ACCESS_KEY_ID }}
          AWS_SECRET_ACCESS_KEY: ${{ secrets.AWS_SECRET_ACCESS_KEY }}
          AWS_REGION: ${{ vars.AWS_REGION }}
          GOOGLE_CREDENTIALS: ${{ secrets.GOOGLE_CREDENTIALS }}
          AZURE_STORAGE_ACCOUNT: ${{ vars.AZURE_STORAGE_ACCOUNT }}
          AZURE_STORAGE_KEY: ${{ secrets.AZURE_STORAGE_KEY }}
          KUBECONFIG_CONTENT: ${{ secrets.KUBECONFIG_CONTENT }}
        run: |
          [ -n "$PULUMI_BACKEND_URL$PULUMI_ACCESS_TOKEN" ] || exit 0
          exec >plan.md
          findings=
          if [ -n "$KUBECONFIG_CONTENT" ]; then
            KUBECONFIG=$(mktemp)
            export KUBECONFIG
            trap 'rm "$KUBECONFIG"' EXIT
            printenv KUBECONFIG_CONTENT >"$KUBECONFIG"
            # Prints nothing if it cannot read the cluster, in which case a preview skips its checks silently.
            findings=$(cli/genestack check --stack "$STACK") || true
          fi
          if [ -z "$findings" ]; then
            printf '> **The cluster was not consulted.** Its preflight checks may still refuse this update.\n\n'
          fi
          cli/genestack plan --stack "$STACK" --markdown --policy-pack policy || {
            echo "The preview of stack $STACK failed. See the log of this run."
            exit 1
          }
      - id: plan
        if: ${{ !cancelled() && steps.state.outcome != 'skipped' }}
        run: |
          exec >>plan.md 2>&1
          if [ ! -s plan.md ]; then
            printf '> **The state and the cluster were not consulted.** This plan compares two commits.\n\n'
            cli/genestack plan --stack "${STACK##*/}" --markdown --policy-pack policy --against HEAD^
          fi
          echo
          cli/genestack plan --stack aio --markdown --against HEAD^
      - if: ${{ !cancelled() && steps.plan.outcome != 'skipped' }}
        run: tee "$GITHUB_STEP_SUMMARY" <plan.md
      # Nor may they comment: their plan is the summary of this run.
      - if: ${{ !cancelled() && steps.plan.outcome != 'skipped' && github.event.pull_request.head.repo.full_name == github.repository }}
        run: gh pr comment ${{ github.event.number }} --body-file plan.md --edit-last --create-if-none
        env: { GH_TOKEN: "${{ github.token }}" }
