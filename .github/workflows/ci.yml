name: CI

on:
  push:
    branches: [main]
    tags: ['v*']
  pull_request:
  # These two and a tag also run the checks before a release, see RELEASING.md.
  schedule:
    - cron: '17 3 * * 1'
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  # .ci/run defines the suites. This job passes their names on as a JSON array.
  list:
    runs-on: ubuntu-latest
    outputs:
      suites: ${{ steps.list.outputs.suites }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - id: list
        shell: bash
        env:
          IS_RELEASE: ${{ github.event_name == 'schedule' || github.event_name == 'workflow_dispatch' || github.ref_type == 'tag' }}
        run: |
          options=(--list)
          if [ "$IS_RELEASE" = true ]; then options+=(--release); fi
          suites=$(bash .ci/run "${options[@]}" | jq --raw-input . | jq --slurp --compact-output .)
          echo "suites=$suites" >>"$GITHUB_OUTPUT"

  suite:
    name: ${{ matrix.suite }}
    needs: list
    strategy:
      fail-fast: false
      matrix:
        suite: ${{ fromJSON(needs.list.outputs.suites) }}
    runs-on: ubuntu-latest
    timeout-minutes: 45
    container:
      # .ci/run installs its tools from Debian's packages. Debian 12 has JDK 17.
      image: debian:12
      # The network tests create network namespaces. --init collects the processes that tests kill.
      options: --init --cap-add NET_ADMIN --cap-add SYS_ADMIN --security-opt apparmor=unconfined
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      # Debian 12 has no JDK 25.
      - if: matrix.suite == 'jdk25'
        uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - env:
          SUITE: ${{ matrix.suite }}
        run: JAVA_25_HOME=${JAVA_HOME_25_X64:-} bash .ci/run "$SUITE"

  # The one check that main requires. It fails unless all suites have passed.
  passed:
    needs: suite
    if: always()
    runs-on: ubuntu-latest
    steps:
      - env:
          RESULT: ${{ needs.suite.result }}
        run: test "$RESULT" = success
