name: ci
on:
  push: { branches: [main] }
  pull_request:
  # The release workflow runs these jobs before it publishes.
  workflow_call:
permissions: { contents: read }
# A push to a pull request cancels its earlier run. Any other run has its own group.
concurrency:
  group: ${{ github.workflow }}-${{ github.event.pull_request.number || github.run_id }}
  cancel-in-progress: true
jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix: { stage: [source, built, releases] }
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        # The checks read the last release from the history.
        with: { fetch-depth: 0 }
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with: { node-version: 26 }
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        with: { go-version: stable }
      # The runner already has Chromium and Firefox.
      - if: matrix.stage == 'source'
        run: sudo apt-get update && sudo apt-get install --yes --no-install-recommends webkit2gtk-driver xvfb prometheus
      # The tests that need these tools must not be skipped here.
      - run: .ci/run ${{ matrix.stage }}
        env:
          FRESHREAD_REQUIRE: etcd,kubectl${{ matrix.stage == 'source' && ',firefox,webkit,promtool' || '' }}
  stress:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with: { node-version: 26 }
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        with: { go-version: stable }
      - uses: ./.github/actions/pnpm
      - run: FRESHREAD_ETCD=$(.ci/install-etcd) pnpm suite stress --seconds 120
      - run: pnpm demo
  container:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - run: docker build -t freshread .
      - run: docker run --detach --read-only --publish 8001:8001 freshread
      - run: curl --retry 20 --retry-all-errors --retry-delay 1 --fail http://127.0.0.1:8001/readyz
      - run: docker compose --file test/environments/recipes/compose/compose.yaml up --exit-code-from tests
  other-languages:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: ./.github/actions/pnpm
      - run: pnpm install --frozen-lockfile
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        with: { go-version: stable }
      # The runner's own Python, Java and Maven may be too old.
      - run: |
          "$CONDA/bin/conda" create --yes --prefix /tmp/tools --override-channels --channel conda-forge python=3.15 pip openjdk=25
          /tmp/tools/bin/pip install kubernetes
          mvn --quiet dependency:unpack -Dartifact=org.apache.maven:apache-maven:3.10.3:tar.gz:bin -DoutputDirectory=/tmp
      - run: PATH=/tmp/apache-maven-3.10.3/bin:$PATH examples/other-languages/run
        env: { JAVA_HOME: /tmp/tools/lib/jvm, PYTHON: /tmp/tools/bin/python }
  dependencies:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: ./.github/actions/pnpm
      - run: pnpm install --frozen-lockfile
      - run: pnpm check audit
      - run: pnpm licenses list --recursive --prod
