name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

defaults:
  run:
    shell: bash # with pipefail

jobs:
  test:
    uses: ./.github/workflows/nightly.yml

  build:
    runs-on: ubuntu-24.04 # has Helm and Go
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false

      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'

      - uses: stCarolas/setup-maven@v5
        with:
          maven-version: 3.10.3

      - run: bin/release "$GITHUB_REF_NAME"

      - name: Check the bill of materials against known advisories
        run: |
          go install github.com/google/osv-scanner/v2/cmd/osv-scanner@v2.2.2
          "$(go env GOPATH)/bin/osv-scanner" scan source --config tools/release/accepted-advisories.toml --lockfile target/release/*.cdx.json

      - name: Run the archive on an older processor
        run: |
          sudo apt-get update -qq && sudo apt-get install -qq --yes qemu-user
          tar -xzf target/release/vertikv-*-linux-x86_64.tar.gz -C "$RUNNER_TEMP" --strip-components=1
          VERTIKV_DRY_RUN=1 "$RUNNER_TEMP/bin/vertikv" version | xargs -d '\n' qemu-x86_64 -cpu Nehalem

      - name: Try the shaded jars in a Spring Boot program
        run: mvn -B -ntp -Pshaded,spring -pl clients/shaded/spring-boot -am -DskipTests integration-test

      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: target/release

  # A job of its own, so that the build's plugins never have a token that can write.
  publish:
    needs: [test, build]
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v7
        with:
          name: release

      - env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          sha256sum --check SHA256SUMS
          gh release create "$GITHUB_REF_NAME" ./* --verify-tag --title "VertiKV ${GITHUB_REF_NAME#v}" \
            --notes "Read the [changelog]($GITHUB_SERVER_URL/$GH_REPO/blob/$GITHUB_REF_NAME/CHANGELOG.md) before you upgrade."
