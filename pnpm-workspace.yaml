packages:
  - packages/*
  - examples
  - test/conformance
  - benchmarks
  - test/consistency
  - test/support/browser

# The README's two commands need no install before them.
verifyDepsBeforeRun: install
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
