import type { PermittedDifference } from './compare.ts'

/** How today's packages may differ from the last release. Recording a release empties this list. */
export const PERMITTED_DIFFERENCES: readonly PermittedDifference[] = []
