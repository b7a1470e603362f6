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
      - run: npx -y pnpm@12.21.0 install --frozen-lockfile
      - run: npx -y pnpm@12.21.0 oracle build
      - run: npx -y pnpm@12.21.0 oracle verify
      - run: npx -y pnpm@12.21.0 suite real-client
      - run: npx -y pnpm@12.21.0 oracle build --node --controllers
      - run: npx -y pnpm@12.21.0 suite real-node
      - run: npx -y pnpm@12.21.0 suite correct-programs --real
