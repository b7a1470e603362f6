import type { UpgradeStep } from './upgrade.ts'

/** The edits that the last release's samples need. Empty this list when you record a release. */
export const STEPS: readonly UpgradeStep[] = [
  {
    says: "If your program has applied objects without it, pass `'freshread'`",
    files: ['examples/cluster/cluster.test.ts'],
    find: /\.apply\((manifest\([^)]+\))\)/g,
    replace: ".apply($1, { fieldManager: 'freshread' })",
  },
  {
    says: 'For the same output, pass `createNamespace: true`',
    files: ['docs/client/webhooks.md', 'examples/upgrades/upgrades.test.ts', 'examples/upgrades-command.test.ts'],
    find: /(name: '(?:policies|volumes)', namespace: 'ops',) (image:)/g,
    replace: '$1 createNamespace: true, $2',
  },
]
