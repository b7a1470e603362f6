# Compares the mock server with a real kube-apiserver and the client with kubectl, and runs Helm on the simulated cluster.
name: weekly-suites
on:
  schedule: [{ cron: '0 4 * * 6' }]
  workflow_dispatch:
permissions: { contents: read }
env:
  HELM_MODULE: helm.sh/helm/v4/cmd/helm@v4.2.0
jobs:
  differential:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        # Each minimum is just below the rounded figure in docs/reference/conformance.md.
        options: ['--min-percent 99.6', '--patches --min-percent 99.4', '--definitions --min-percent 99.9']
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        with: { go-version: stable }
      - uses: ./.github/actions/pnpm
      - run: pnpm install --frozen-lockfile
      - run: pnpm oracle build
      - run: pnpm oracle start
      - run: pnpm suite differential ${{ matrix.options }}
      - run: pnpm oracle stop
        if: always()
  deploy:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        with: { go-version: stable }
      - run: go install "$HELM_MODULE"
      - uses: ./.github/actions/pnpm
      - run: pnpm install --frozen-lockfile
      - run: pnpm oracle build
      # Each version has an object that the other lacks, so both the upgrade and the downgrade prune.
      - working-directory: ${{ runner.temp }}
        run: |
          helm create web
          helm template app web --skip-tests --set image.tag=1,autoscaling.enabled=true > web/old.yaml
          helm template app web --skip-tests --set image.tag=2,ingress.enabled=true > web/new.yaml
      - run: pnpm suite deploy "$RUNNER_TEMP/web"
  helm:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        with: { go-version: stable }
      - run: go install "$HELM_MODULE"
      - uses: ./.github/actions/pnpm
      - run: pnpm install --frozen-lockfile
      - run: pnpm suite helm
