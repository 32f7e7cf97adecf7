name: build

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:

permissions:
  contents: read

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        machine: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.machine }}
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v7
        with: {fetch-depth: 0} # the upgrade tests build the previous release from its commit
      - uses: actions/setup-java@v6
        with: {distribution: temurin, java-version: "25", cache: maven}
      - uses: ./.github/actions/maven
      - uses: actions/setup-go@v7
        with: {go-version: stable, cache: false}
      # .ci/run installs an API server, kind and Helm with it.
      - uses: mamba-org/setup-micromamba@v3
      # Root, because a skipped test fails the run: some tests boot hosts or mount a small disk. A release needs every
      # test.
      - run: sudo --preserve-env env "PATH=$PATH" "MAVEN_OPTS=-Dmaven.repo.local=$HOME/.m2/repository" .ci/run ${SCOPE:+"$SCOPE"}
        env:
          SCOPE: ${{ startsWith(github.ref, 'refs/tags/v') && '--all' || '' }}
          E2E_CLUSTERS: kind
      - name: Let the runner read the reports, which only their owner may
        if: failure()
        run: sudo chown -R "$USER" e2e/tests/target/reports || true
      - name: Keep the reports on the networks of failed tests
        if: failure()
        uses: actions/upload-artifact@v7
        with: {name: "reports-${{ matrix.machine }}", path: e2e/tests/target/reports}

  macos:
    runs-on: macos-15
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with: {distribution: temurin, java-version: "25", cache: maven}
      - uses: ./.github/actions/maven
      # Tests that need Linux are skipped here, which CI=true would count as a failure.
      - run: env -u CI ./timenet test

  release:
    if: startsWith(github.ref, 'refs/tags/v')
    needs: test
    runs-on: ubuntu-24.04
    permissions:
      contents: write # the release and its files
      packages: write # images
      id-token: write # signatures without a key to keep: cosign proves that this workflow signed
    env:
      # REGISTRY_HOST is a variable of the repository.
      REGISTRY: ${{ vars.REGISTRY_HOST }}/${{ github.repository }}
    steps:
      - uses: actions/checkout@v7
      # Packages for the other processor bring this Java; the last one set up is the one that builds.
      - uses: actions/setup-java@v6
        id: arm64
        with: {distribution: temurin, java-version: "25", java-package: jre, architecture: aarch64}
      # Nothing is restored from other runs, because this job signs what it builds.
      - uses: actions/setup-java@v6
        with: {distribution: temurin, java-version: "25"}
      - uses: ./.github/actions/maven
      - uses: docker/login-action@v4
        with:
          registry: ${{ vars.REGISTRY_HOST }}
          username: ${{ github.actor }}
          password: ${{ secrets.GITHUB_TOKEN }}
      - name: Make the release
        env:
          ARM64_JAVA: ${{ steps.arm64.outputs.path }}
        run: |
          ./timenet release --tag "$GITHUB_REF_NAME" --platform linux/amd64,linux/arm64 --java "$ARM64_JAVA" \
              --registry "$(echo "$REGISTRY" | tr '[:upper:]' '[:lower:]')"
      - name: Push the chart
        run: |
          registry=$(echo "$REGISTRY" | tr '[:upper:]' '[:lower:]')
          HELM_REGISTRY_CONFIG="$HOME/.docker/config.json" helm push "dist/time-operator-${GITHUB_REF_NAME#v}.tgz" "oci://$registry/charts"
      - uses: sigstore/cosign-installer@v4.1.2
      - name: Sign images and checksums
        run: |
          registry=$(echo "$REGISTRY" | tr '[:upper:]' '[:lower:]')
          for image in time-node time-operator time-testnet; do
              cosign sign --yes --recursive "$registry/$image:${GITHUB_REF_NAME#v}"
          done
          cosign sign-blob --yes --bundle dist/SHA256SUMS.sigstore.json dist/SHA256SUMS
      - name: Publish
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          tar -C dist -czf "dist/time-maven_${GITHUB_REF_NAME#v}.tar.gz" maven
          find dist -maxdepth 1 -type f -print0 |
              xargs -0 gh release create "$GITHUB_REF_NAME" --title "$GITHUB_REF_NAME" --notes-file dist/RELEASE_NOTES
