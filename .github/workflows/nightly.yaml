# Property tests draw the same values in every run of the tests; here they draw new ones each night.
name: nightly
on:
  schedule: [{ cron: '0 3 * * *' }]
  workflow_dispatch:
permissions: { contents: read }
jobs:
  properties:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - run: npx -y pnpm@12.21.0 install --frozen-lockfile
      # To see a failure again, run the tests with the FRESHREAD_SEED that is printed above it.
      - run: |
          export PATH="$PWD/node_modules/.bin:$PATH"
          failed=0
          for i in {0..9}; do
            export FRESHREAD_SEED=$((GITHUB_RUN_NUMBER * 10 + i))
            echo "FRESHREAD_SEED=$FRESHREAD_SEED"
            vitest run $(git grep -l "from 'fast-check'" -- '*.test.ts') || failed=1
          done
          exit $failed
      - run: FUZZ_MS=600000 node_modules/.bin/vitest run packages/mock-server/test/fuzz.test.ts
        env: { FRESHREAD_SEED: '${{ github.run_number }}' }
  correct-programs:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - run: npx -y pnpm@12.21.0 install --frozen-lockfile
      - run: npx -y pnpm@12.21.0 suite correct-programs --seeds 4 --from $((GITHUB_RUN_NUMBER * 4))
