# Peers have the range *, so a new release can break users while the lockfile keeps CI green.
name: newest-peers
on:
  schedule: [{ cron: '0 4 * * 2' }]
  workflow_dispatch:
permissions: { contents: read }
jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        packages:
          - '@kubernetes/client-node'
          - '@opentelemetry/*'
          - '@playwright/test playwright-core'
          - '@tanstack/query-core @tanstack/react-query react react-dom'
          - 'axios undici'
          - 'msw @mswjs/interceptors'
          - 'vitest'
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        # Some tests read earlier releases from the history.
        with: { fetch-depth: 0 }
      - uses: ./.github/actions/pnpm
      - run: pnpm install --frozen-lockfile
      - run: pnpm update --recursive --latest ${{ matrix.packages }}
      - run: git diff -- '*package.json'
      - run: pnpm check types
      - run: FRESHREAD_REQUIRE=chromium,firefox pnpm test:all
