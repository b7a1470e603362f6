import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

const folder = join(import.meta.dirname, 'releases')

/** Every release, by the Git revision that names its folder. */
export const releases: readonly string[] = readdirSync(folder).filter((name) => !name.startsWith('.'))

/** The path of a file recorded from a release. */
export function releaseFile(release: string, name: string): string {
  return join(folder, release, name)
}

export function readReleaseLines(release: string, name: string): string[] {
  return readFileSync(releaseFile(release, name), 'utf8').trimEnd().split(/\r?\n/)
}
