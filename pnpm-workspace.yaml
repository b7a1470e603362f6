packages:
  - packages/*
  - examples
  - test/conformance
  - benchmarks
  - test/consistency
  - test/support/browser

# The two commands of the README also start on Node 20.19: pnpm installs what is
# missing before it runs a script, and scripts/node/setup.js provides Node 26.
verifyDepsBeforeRun: install
# Check the packages' `engines` against the Node that the scripts run on, instead of the host's.
nodeVersion: 26.15.0
# The client's tests use the server, which may use the client. No build needs another package's output.
ignoreWorkspaceCycles: true
allowBuilds:
  esbuild: true
  msw: false
  # Its script only compares version numbers.
  protobufjs: false
permissions:
  # What it tells coding agents is not for this project.
  tsdown:
    skills: false
