import type { UpgradeStep } from './upgrade.ts'

/** The edits that the last release's samples need. Empty this list when you record a release. */
export const STEPS: readonly UpgradeStep[] = []
