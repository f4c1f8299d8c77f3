name: CI

on:
  push:
    branches: [main]
  pull_request:
  # These three also run the checks before a release, unless the caller asks for the search. See RELEASING.md.
  schedule:
    - cron: '17 3 * * 1'
  workflow_dispatch:
  workflow_call:
    inputs:
      search:
        description: Runs the search for new faults instead of the checks.
        type: boolean
        default: false

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  # .ci/run defines the suites. This job passes their names on as JSON arrays: those that need a platform, and the others.
  list:
    runs-on: ubuntu-latest
    outputs:
      suites: ${{ steps.list.outputs.suites }}
      platforms: ${{ steps.list.outputs.platforms }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - id: list
        shell: bash
        env:
          IS_SEARCH: ${{ inputs.search }}
          IS_RELEASE: ${{ github.event_name == 'schedule' || github.event_name == 'workflow_dispatch' || github.ref_type == 'tag' }}
        run: |
          options=(--list)
          if [ "$IS_SEARCH" = true ]; then options+=(--search); elif [ "$IS_RELEASE" = true ]; then options+=(--release); fi
          all=$(bash .ci/run "${options[@]}" | jq --raw-input . | jq --slurp .)
          platforms=$(jq --compact-output 'map(select(test("^(kubernetes|compose)")))' <<<"$all")
          suites=$(jq --compact-output --argjson platforms "$platforms" '. - $platforms' <<<"$all")
          echo "platforms=$platforms" >>"$GITHUB_OUTPUT"
          echo "suites=$suites" >>"$GITHUB_OUTPUT"

  suite:
    name: ${{ matrix.suite }}
    needs: list
    strategy:
      fail-fast: false
      matrix:
        suite: ${{ fromJSON(needs.list.outputs.suites) }}
    runs-on: ubuntu-latest
    timeout-minutes: ${{ (matrix.suite == 'simulate-long' || matrix.suite == 'new-seeds') && 180 || 45 }}
    container:
      # .ci/run installs its tools from Debian's packages. Debian 12 has JDK 17.
      image: debian:12
      # The network tests create network namespaces. --init collects the processes that tests kill.
      options: --init --cap-add NET_ADMIN --cap-add SYS_ADMIN --security-opt apparmor=unconfined --device /dev/net/tun --sysctl net.ipv6.conf.all.disable_ipv6=0
    steps:
      # Without Git, the checkout would be a plain download.
      - run: apt-get update -qq && apt-get install -y -qq git ca-certificates && git config --system safe.directory '*'
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          # These suites need an earlier commit.
          fetch-depth: ${{ (matrix.suite == 'lint' || matrix.suite == 'upgrade') && '0' || '1' }}
      # Maven uses the home directory of the container's user, whereas the runner sets ~ to another one.
      - run: mkdir -p ~/.m2 && ln -s ~/.m2 ~root/.m2
      - uses: actions/cache@v4
        with:
          path: ~/.m2/repository
          key: maven-${{ matrix.suite }}-${{ hashFiles('**/pom.xml') }}
          restore-keys: maven-${{ matrix.suite }}-
      # Consul, Traefik and actionlint come from conda-forge.
      - uses: mamba-org/setup-micromamba@add3a49764cedee8ee24e82dfde87f5bc2914462 # v2.0.7
        with:
          micromamba-version: 2.9.0-0
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      # Debian 12 has no JDK 25.
      - if: matrix.suite == 'jdk25'
        uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      # The site needs a newer Node.js than Debian 12 has.
      - if: matrix.suite == 'site'
        uses: actions/setup-node@v5
        with:
          node-version: 22
      - env:
          SUITE: ${{ matrix.suite }}
        run: JAVA_25_HOME=${JAVA_HOME_25_X64:-} bash .ci/run --strict "$SUITE"
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: ${{ matrix.suite }}-reports
          path: |
            **/surefire-reports
            **/failsafe-reports
            sample-app/target/logs
            testing/registry-tests/target/clients
            **/src/test/resources/**/*Inputs

  # These suites use the runner's Docker engine, so they do not run in a container.
  platform:
    name: ${{ matrix.suite }}
    needs: list
    if: needs.list.outputs.platforms != '[]'
    strategy:
      fail-fast: false
      matrix:
        suite: ${{ fromJSON(needs.list.outputs.platforms) }}
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - if: matrix.suite == 'kubernetes-ipv6'
        run: |
          echo 'networking: {ipFamily: ipv6}' >>testing/platform-tests/lab/kind.yaml
      # The same version of Kubernetes as in testing/platform-tests/lab/install.
      - if: startsWith(matrix.suite, 'kubernetes')
        uses: helm/kind-action@ef37e7f390d99f746eb8b610417061a60e82a6cc # v1.14.0
        with:
          version: v0.31.0
          node_image: kindest/node:v1.34.3
          kubectl_version: v1.34.3
          cluster_name: kind
          config: testing/platform-tests/lab/kind.yaml
      - env:
          SUITE: ${{ matrix.suite }}
          CLUSTER_SCRIPT: lab/kind
        run: KUBECONFIG=$HOME/.kube/config bash .ci/run --strict "$SUITE"
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: ${{ matrix.suite }}-reports
          path: |
            **/surefire-reports
            **/failsafe-reports
            testing/platform-tests/target/failures

  # The two commands of the README, with nothing but a JDK and Maven.
  readme:
    name: readme (${{ matrix.os }})
    if: ${{ !inputs.search }}
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - run: mvn -q -Ddemo
      - run: mvn verify
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: ${{ matrix.os }}-reports
          path: |
            **/surefire-reports
            **/failsafe-reports
            sample-app/target/logs

  # The one check that main requires. It fails unless all suites have passed. Only the release checks have platform suites.
  passed:
    needs: [suite, platform, readme]
    if: always() && !inputs.search
    runs-on: ubuntu-latest
    steps:
      - env:
          RESULTS: ${{ needs.suite.result }} ${{ needs.platform.result }} ${{ needs.readme.result }}
        run: test "$RESULTS" = "success success success" || test "$RESULTS" = "success skipped success"
