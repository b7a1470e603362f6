# The tests use fixed seeds, so that a run is repeatable. This runs the property tests and the checkers with new ones,
# and the checks that take too long for each change.
name: nightly
on:
  schedule: [{ cron: '0 3 * * *' }]
  workflow_dispatch:
permissions: { contents: read }
jobs:
  properties:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: ./.github/actions/pnpm
      - run: pnpm install --frozen-lockfile
      # To see a failure again, run the tests with the FRESHREAD_SEED that is printed above it.
      - run: |
          export PATH="$PWD/node_modules/.bin:$PATH"
          failed=0
          for i in {0..9}; do
            export FRESHREAD_SEED=$((GITHUB_RUN_NUMBER * 10 + i))
            echo "FRESHREAD_SEED=$FRESHREAD_SEED"
            git grep -l "from 'fast-check'" -- '*.test.ts' | xargs vitest run || failed=1
          done
          exit $failed
      - run: FUZZ_MS=600000 node_modules/.bin/vitest run packages/mock-server/test/fuzz.test.ts
        env: { FRESHREAD_SEED: '${{ github.run_number }}' }
      - run: FRESHREAD_LOG_RUNS=2000 node_modules/.bin/vitest run packages/client/src/workloads/logs/properties
        env: { FRESHREAD_SEED: '${{ github.run_number }}' }
  correct-programs:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: ./.github/actions/pnpm
      - run: pnpm install --frozen-lockfile
      - run: pnpm suite correct-programs --seeds 4 --from $((GITHUB_RUN_NUMBER * 4))
      - run: pnpm suite stalls --seeds 300 --from $((GITHUB_RUN_NUMBER * 300))
      - run: pnpm suite stalls --steady-lag --seeds 30 --from $((GITHUB_RUN_NUMBER * 30))
      - run: pnpm suite mixed-faults --seeds 200 --from $((GITHUB_RUN_NUMBER * 200))
      - run: pnpm suite restarts --seeds 10 --from $((GITHUB_RUN_NUMBER * 10))
  checkers:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix: { suite: [cached-reads, cached-reads --crowds, sessions] }
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: ./.github/actions/pnpm
      - run: pnpm install --frozen-lockfile
      # The first seed comes from the time. A violation prints its seed, which --seed replays.
      - run: pnpm suite ${{ matrix.suite }} --seconds 900
  # A sample of mutants in the files that have changed. The extra hour allows for a late start of this workflow.
  mutation:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { fetch-depth: 0 }
      - uses: ./.github/actions/pnpm
      - run: pnpm install --frozen-lockfile
      - run: |
          base=$(git rev-list -1 --first-parent --before='25 hours ago' HEAD)
          echo "Changes since $base"
          pnpm suite mutation --changed "$base" --seed "$GITHUB_RUN_NUMBER" --concurrency 2
  leaks:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix: { node: [26, latest] }
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with: { node-version: '${{ matrix.node }}' }
      - uses: ./.github/actions/pnpm
      - run: pnpm install --frozen-lockfile
      - run: pnpm suite leaks --node "$(command -v node)"
  crowds:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: ./.github/actions/pnpm
      - run: pnpm install --frozen-lockfile
      - run: pnpm suite crowds
  operator:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        with: { go-version: stable }
      - uses: ./.github/actions/pnpm
      - run: pnpm install --frozen-lockfile
      - run: pnpm oracle build --controllers
      - run: pnpm suite operator --seed ${{ github.run_number }}
      - run: pnpm suite --no-build operator --seed ${{ github.run_number }} --shards 16
      - run: pnpm suite cronjob
      - run: pnpm suite upgrades
