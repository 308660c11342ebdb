name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call: # by nightly.yml
    inputs:
      part:
        description: The part of .ci/run --all to run
        type: string
        required: true

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}-${{ inputs.part }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 60 # a new machine also compiles TiKV's Go and Rust clients
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the upgrade test builds an earlier release from the history
          persist-credentials: false

      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
          cache: maven

      - uses: stCarolas/setup-maven@v5
        with:
          maven-version: 3.10.3

      # For TiKV's clients. Go fetches the version of go.mod by itself.
      - uses: actions/setup-python@v6
        with:
          python-version: '3.11'
      - run: rustup default 1.100

      # .ci/run installs Redis, Valkey and an S3 server with it. Without them, some tests are skipped.
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none

      # A cache cannot be replaced, so each run saves a new one and restores the newest.
      - name: Restore what has passed, and when
        if: ${{ !inputs.part }}
        uses: actions/cache/restore@v5
        with:
          path: ~/.cache/vertikv/ci
          key: ci-history-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: ci-history-

      - if: ${{ !inputs.part }}
        run: .ci/run

      - if: ${{ inputs.part }}
        env:
          PART: ${{ inputs.part }}
        run: .ci/run --all "$PART"

      - name: Keep what has passed or failed
        if: ${{ !inputs.part && !cancelled() }}
        uses: actions/cache/save@v5
        with:
          path: ~/.cache/vertikv/ci
          key: ci-history-${{ github.run_id }}-${{ github.run_attempt }}

      - name: Keep the logs of failed tests
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-logs-${{ inputs.part }}
          path: |
            **/target/surefire-reports
            testing/system-tests/target/test-folders
            target/simulated.log
          retention-days: 7
