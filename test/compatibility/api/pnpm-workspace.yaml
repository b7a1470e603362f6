# A separate workspace, so that `pnpm test` and `pnpm demo` do not install a second TypeScript.
packages: []
verifyDepsBeforeRun: install
