# Builds a real kube-apiserver, and checks the client, the correct programs, the table tests and the generated data against it.
name: real-apiserver
on:
  schedule: [{ cron: '0 4 * * 3' }]
  workflow_dispatch:
permissions: { contents: read }
jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        with: { go-version: stable }
      - uses: ./.github/actions/pnpm
      - run: pnpm install --frozen-lockfile
      - run: pnpm oracle build
      - run: pnpm oracle verify
      - run: pnpm suite real-client
      - run: pnpm oracle build --node --controllers
      - run: pnpm suite real-node
      - run: pnpm suite correct-programs --real
