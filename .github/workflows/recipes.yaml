# Where people's tests run: installs the packages into fresh folders, as npm would get them.
name: recipes
on:
  push: { branches: [main] }
  schedule: [{ cron: '0 5 * * 1' }]
  workflow_dispatch:
permissions: { contents: read }
jobs:
  run:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        environment:
          [
            'vitest',
            'jest',
            'node:test',
            'Node 26',
            'mocha',
            'Bun',
            'Deno',
            'a program',
            'React',
            'msw',
            'axios',
            'Playwright',
            'Storybook',
            'TypeScript',
          ]
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with: { node-version: 26 }
      - uses: ./.github/actions/pnpm
      - run: pnpm check recipes '${{ matrix.environment }}'
      - run: git diff --exit-code test/environments/recipes/README.md
  # `.ci/run built` has only the most common install routes, and the oldest React and Playwright.
  installs:
    if: github.event_name != 'push'
    runs-on: ubuntu-latest
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix: { task: [installs, pages] }
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with: { node-version: 26 }
      - uses: ./.github/actions/pnpm
      - run: pnpm check ${{ matrix.task }}
  next:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: ./.github/actions/pnpm
      - run: pnpm check next
