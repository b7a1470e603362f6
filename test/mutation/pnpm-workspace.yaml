# A separate workspace, so that only `pnpm mutation` installs Stryker.
packages: []
