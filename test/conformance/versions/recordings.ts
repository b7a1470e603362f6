import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Answer } from '../engine/scenario.ts'
import { loadScenarios, recordingsFolder, type Recording } from '../scenarios.ts'
import { scenarios138 } from './scenarios-1.38.ts'

/** Where a real server of another Kubernetes version differs from the main recordings. */
export interface VersionRecording {
  readonly gitVersion: string
  /** The responses that differ, by scenario. An empty list means that the scenario was recorded and none did. */
  readonly scenarios: Record<string, readonly Answer[]>
}

const NEWER_GROUPS = ['cache', 'lag429', 'sharding', 'gates', 'ungated']

/**
 * The scenarios that are recorded on a version such as `1.31`. Every version has those about resource versions. From
 * 1.37 on, `NEWER_GROUPS` add the rest of the watch cache, and what is stored and valid. A scenario that has no main
 * recording has an empty `expect`.
 */
export function versionScenarios(version: string): Recording[] {
  const minor = Number(version.split('.')[1])
  const groups = ['rv', 'lag', 'watch', 'restart', 'versions', ...(minor >= 37 ? NEWER_GROUPS : [])]
  const main = groups
    .flatMap((group) => loadScenarios(join(recordingsFolder, group)).map((one) => ({ ...one, group })))
    // Skip this scenario, because it lists the oracle's kinds, and the mock's kinds do not follow the emulated version.
    .filter(({ name }) => name !== 'bookmarks-of-kinds')
    .filter(({ emulatedVersion = version }) => emulatedVersion === version)
  return minor < 38 ? main : [...main, ...scenarios138.map((one) => ({ ...one, expect: [] }))]
}

export function versionFile(version: string): string {
  return join(import.meta.dirname, `recorded-${version}.json`)
}

export function loadVersion(version: string): VersionRecording | undefined {
  const file = versionFile(version)
  return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as VersionRecording) : undefined
}

/**
 * Returns a recording's responses, replacing each one that has an override with the same step ID. Without a main
 * recording, the overrides are all the responses.
 */
export function withOverrides({ expect }: Recording, overrides: readonly Answer[] = []): Answer[] {
  if (expect.length === 0) return [...overrides]
  return expect.map((response) => overrides.find(({ id }) => id === response.id) ?? response)
}
