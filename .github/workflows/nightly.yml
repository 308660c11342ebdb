name: Nightly

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
  workflow_call: # by release.yml

permissions:
  contents: read

jobs:
  # A job for each part of .ci/run --all, so that a failed part can be run again alone.
  all:
    strategy:
      fail-fast: false
      matrix:
        part: [quick, slow-1, slow-2, slow-3, slow-4, long]
    uses: ./.github/workflows/ci.yml
    with:
      part: ${{ matrix.part }}
