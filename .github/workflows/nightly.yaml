name: nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  nightly:
    runs-on: ubuntu-24.04
    timeout-minutes: 340
    steps:
      - uses: actions/checkout@v7
        with: {fetch-depth: 0} # the soak builds the previous release from its commit
      - uses: actions/setup-java@v6
        with: {distribution: temurin, java-version: "25", cache: maven}
      - uses: ./.github/actions/maven
      - uses: mamba-org/setup-micromamba@v3
      - run: .ci/nightly --fuzz 20m --seeds 10 --may-skip '^outages-'
      - name: Keep the logs and the inputs that failed
        if: failure() || cancelled()
        uses: actions/upload-artifact@v7
        with: {name: nightly, path: target/nightly}

  # The job above skips these parts, which need root.
  outages:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with: {distribution: temurin, java-version: "25"}
      - uses: ./.github/actions/maven
      - run: sudo --preserve-env env "PATH=$PATH" .ci/nightly --only outages
      - name: Show the recovery times
        if: always()
        run: grep 'after an outage' target/nightly/outages-*/log

  # A push runs only the main end-to-end tests, and none that is tagged "thorough".
  all-tests:
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v7
        with: {fetch-depth: 0}
      - uses: actions/setup-java@v6
        with: {distribution: temurin, java-version: "25"}
      - uses: ./.github/actions/maven
      - uses: actions/setup-go@v7
        with: {go-version: stable, cache: false}
      - uses: mamba-org/setup-micromamba@v3
      - run: sudo --preserve-env env "PATH=$PATH" .ci/run --all
        env:
          E2E_CLUSTERS: kind
      - name: Let the runner read the reports, which only their owner may
        if: failure()
        run: sudo chown -R "$USER" e2e/tests/target/reports || true
      - name: Keep the reports on the networks of failed tests
        if: failure()
        uses: actions/upload-artifact@v7
        with: {name: reports, path: e2e/tests/target/reports}

  mutants:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with: {distribution: temurin, java-version: "25", cache: maven}
      - uses: ./.github/actions/maven
      - run: .ci/mutants
      - name: Keep the reports on the surviving mutants
        if: failure()
        uses: actions/upload-artifact@v7
        with: {name: mutants, path: target/mutants}

  planted-defects:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with: {distribution: temurin, java-version: "25", cache: maven}
      - uses: ./.github/actions/maven
      - run: .ci/planted-defects

  generated-clusters:
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with: {distribution: temurin, java-version: "25", cache: maven}
      - uses: ./.github/actions/maven
      - run: |
          . .ci/programs
          . .ci/clusters
          ./timenet test operator/controller -Dit.test='Generated*IT' -Dspecs=2000 -Dsequences=200

  # These upgrades restart several hosts, so they can assert "no missed slot" only on a machine that runs nothing else.
  hosts:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with: {distribution: temurin, java-version: "25"}
      - uses: ./.github/actions/maven
      - run: sudo apt-get update && sudo apt-get install --yes --no-install-recommends systemd-container
      - run: sudo --preserve-env env "PATH=$PATH" ./timenet test e2e/tests -Dit.test=HostsIT -Dmachine.idle=true
      - run: sudo --preserve-env env "PATH=$PATH" ./timenet test e2e/tests -Dit.test=ThreeOwnersIT -Dmachine.idle=true -Downers.rounds=3
