# A separate workspace, so that only `pnpm suite mutation` installs Stryker.
packages: []
