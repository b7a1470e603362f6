name: Install pnpm
description: Puts the workspace's version of pnpm on PATH. Use it after setup-node.
runs:
  using: composite
  steps:
    - shell: bash
      run: npm install --global pnpm@12.32.0
