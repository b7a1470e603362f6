import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Answer } from '../engine/scenario.ts'
import { loadScenarios, recordingsFolder, type Recording } from '../scenarios.ts'

/** Where a real server of another Kubernetes version differs from the main recordings. */
export interface VersionRecording {
  readonly gitVersion: string
  /** The responses that differ, by scenario. An empty list means that the scenario was recorded and none did. */
  readonly scenarios: Record<string, readonly Answer[]>
}

/** The main recordings that are about the watch cache and apply to a version such as `1.31`. */
export function cacheScenarios(version: string): Recording[] {
  const has429Gate = Number(version.split('.')[1]) >= 37
  const groups = ['rv', 'lag', 'watch', 'restart', 'versions', ...(has429Gate ? ['lag429'] : [])]
  return (
    groups
      .flatMap((group) => loadScenarios(join(recordingsFolder, group)).map((one) => ({ ...one, group })))
      // Skip this scenario, because it lists the kinds of 1.37, and the mock's kinds do not follow the emulated
      // version.
      .filter(({ name }) => name !== 'bookmarks-of-kinds')
  )
}

export function versionFile(version: string): string {
  return join(import.meta.dirname, `recorded-${version}.json`)
}

export function loadVersion(version: string): VersionRecording | undefined {
  const file = versionFile(version)
  return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as VersionRecording) : undefined
}

/** Returns a recording's responses, replacing each one that has an override with the same step ID. */
export function withOverrides({ expect }: Recording, overrides: readonly Answer[] = []): Answer[] {
  return expect.map((response) => overrides.find(({ id }) => id === response.id) ?? response)
}
