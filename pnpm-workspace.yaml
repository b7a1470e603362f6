packages:
  - packages/*
  - examples
  - test/conformance
  - benchmarks
  - test/consistency
  - test/support/browser

# The two commands of the README work on any Node >= 20.19: pnpm installs what is
# missing before it runs a script, and the `node` package brings Node 24.
verifyDepsBeforeRun: install
# Packages run in that one, whatever pnpm runs in; else each that wants a later Node warns.
nodeVersion: 24.21.0
# The client's tests use the server, which may use the client. No build needs another package's output.
ignoreWorkspaceCycles: true
allowBuilds:
  node: true
  esbuild: true
  msw: false
  # Its script only compares version numbers.
  protobufjs: false
permissions:
  # What it tells coding agents is not for this project.
  tsdown:
    skills: false
