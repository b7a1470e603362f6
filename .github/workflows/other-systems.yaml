# Runs the README's commands on Windows and macOS, in each system's default shell.
name: other-systems
on:
  push: { branches: [main] }
  pull_request:
  workflow_dispatch:
permissions: { contents: read }
# A push to a pull request cancels its earlier run. Any other run has its own group.
concurrency:
  group: ${{ github.workflow }}-${{ github.event.pull_request.number || github.run_id }}
  cancel-in-progress: true
jobs:
  readme:
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix: { os: [windows-latest, macos-latest] }
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with: { node-version: 26 }
      - run: npx -y pnpm@12.32.0 demo
      # Continue after a failure, so that one run shows every broken command.
      - run: npx -y pnpm@12.32.0 test
        if: ${{ !cancelled() }}
      - uses: ./.github/actions/pnpm
        if: ${{ !cancelled() }}
      # The slow cases of these files depend on the system too.
      - run: pnpm test port-forward.test socket-pool.test websocket/streams.test exec-plugin.test
        if: ${{ !cancelled() }}
      - run: pnpm tarballs
        if: ${{ !cancelled() }}
      - run: pnpm check quick
        if: ${{ !cancelled() }}
