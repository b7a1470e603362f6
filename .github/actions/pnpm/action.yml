name: Install pnpm
description: Puts the pnpm that package.json declares on PATH. Use it after setup-node.
runs:
  using: composite
  steps:
    - shell: bash
      run: npm install --global "$(node -p "require('./package.json').packageManager")"
