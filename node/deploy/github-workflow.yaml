# Previews a pull request's changes to the folder `muster`, and applies them when it is merged.
# Save it as .github/workflows/muster.yaml. docs/guides/git.md says which variables it needs.
name: Muster

on:
  pull_request:
    paths: [muster/**]
  push:
    branches: [main]
    paths: [muster/**]

permissions:
  contents: read

defaults:
  run:
    shell: bash  # A pipeline then fails if any of its commands does.

env:
  ARCHIVE: ${{ vars.MUSTER_ARCHIVE_URL }}
  ADDRESS: ${{ vars.MUSTER_URL }}

jobs:
  preview:
    if: github.event_name == 'pull_request'
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v5
      - name: Install Muster
        run: |
          curl -fsSL "$ARCHIVE" | tar -xz -C "$RUNNER_TEMP" --strip-components=1
          echo "$RUNNER_TEMP/bin" >> "$GITHUB_PATH"
      - name: Check
        run: muster check muster --prune
      - name: Preview
        # A pull request from a fork gets no secrets.
        if: github.event.pull_request.head.repo.full_name == github.repository
        env:
          TOKEN: ${{ secrets.MUSTER_PLANNER_TOKEN }}
        run: |
          muster apply muster --prune --strict --dry-run --address "$ADDRESS" --token-file - \
            <<< "$TOKEN" 2>&1 | sed 's/^/    /' | tee -a "$GITHUB_STEP_SUMMARY"

  apply:
    if: github.event_name == 'push'
    runs-on: ubuntu-latest
    environment: muster  # It has the operator's token. Let only the branch main use it.
    concurrency: muster-apply
    steps:
      - uses: actions/checkout@v5
        with:
          ref: main  # A job that is late or repeated must not apply an older commit.
      - name: Install Muster
        run: |
          curl -fsSL "$ARCHIVE" | tar -xz -C "$RUNNER_TEMP" --strip-components=1
          echo "$RUNNER_TEMP/bin" >> "$GITHUB_PATH"
      - name: Apply
        env:
          TOKEN: ${{ secrets.MUSTER_OPERATOR_TOKEN }}
        run: |
          muster apply muster --prune --strict --yes --message "$(git rev-parse HEAD)" \
            --address "$ADDRESS" --token-file - <<< "$TOKEN"
