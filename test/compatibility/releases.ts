import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

const folder = join(import.meta.dirname, 'releases')

/** The release whose samples must keep working. */
export const lastRelease = 'v0.16.0'

/** The commit of that release. The checks use it instead of a tag, which a clone may lack. */
export const lastReleaseCommit = '222eb50152767d4ba48a15f55222757f07b177ff'

/** Sorts the abbreviated commits first, and then the versions from the oldest: v0.9.0 comes before v0.10.0. */
export function sortReleases(names: readonly string[]): string[] {
  return names.toSorted(new Intl.Collator('en', { numeric: true }).compare)
}

/** Every release, by the name of its folder: a version or an abbreviated commit. */
export const releases: readonly string[] = sortReleases(readdirSync(folder).filter((name) => !name.startsWith('.')))

/** The path of a file recorded from a release. */
export function releaseFile(release: string, name: string): string {
  return join(folder, release, name)
}

export function readReleaseLines(release: string, name: string): string[] {
  return readFileSync(releaseFile(release, name), 'utf8').trimEnd().split(/\r?\n/)
}
