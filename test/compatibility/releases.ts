import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

const folder = join(import.meta.dirname, 'releases')

/** The commit of each versioned release. The checks use commits, because a clone may have no tags. */
const COMMITS: Readonly<Record<string, string>> = {
  'v0.1.0': '524b3b8625a624430eaf72be8b758f42b4868fa4',
  'v0.2.0': 'c8c0f13adcb0755b2f6d9071d4e13c4c7e2c00e0',
  'v0.3.0': '2057619a45d43c5b86ab35090374168a277bee3c',
  'v0.4.0': '377814da413308519f923f22805e1f4e954b9c30',
  'v0.5.0': 'b7e241afb55944c2e6602dc7f0d30bc19b4e6a30',
  'v0.6.0': 'c90b86f4bc9ff3a286d3db159a02dab650e13109',
  'v0.7.0': '95d525c3dc1a31a4fdfef4cc860011e9407d3328',
  'v0.8.0': 'e4275f098c285444ec4c23078cfff2d7edfc7566',
  'v0.9.0': 'c12a824be919eb2e0cb513efb43528dbbf20ed90',
  'v0.10.0': '4f9b19ac9ff2b1a500d454f8746f51160e5b1aa0',
  'v0.11.0': '002e0c76db0947f36861a764fc05f589984a1999',
  'v0.12.0': '1303ad5d1a85a0bca7d251478d8ef6f0b1503543',
  'v0.13.0': '9941082407df0347a82bb93214846d214bbc9648',
}

/** Sorts the abbreviated commits first, and then the versions from the oldest: v0.9.0 comes before v0.10.0. */
export function sortReleases(names: readonly string[]): string[] {
  return names.toSorted(new Intl.Collator('en', { numeric: true }).compare)
}

/** Every release, by the name of its folder: a version or an abbreviated commit. */
export const releases: readonly string[] = sortReleases(readdirSync(folder).filter((name) => !name.startsWith('.')))

/** The releases that have a version, from the oldest. */
export const versionedReleases: readonly string[] = sortReleases(Object.keys(COMMITS))

/** The last two releases, whose samples run on each change. */
export const recentReleases: readonly string[] = versionedReleases.slice(-2)

export const lastRelease: string = recentReleases.at(-1)!

/** The commit that holds a release's samples and tests. */
export function commitOf(release: string): string {
  const commit = COMMITS[release] ?? release
  if (/^[\da-f]{7,40}$/.test(commit)) return commit
  throw new Error(`Release ${release} has no commit. Add it to COMMITS in ${import.meta.filename}`)
}

/** The path of a file recorded from a release. */
export function releaseFile(release: string, name: string): string {
  return join(folder, release, name)
}

export function readReleaseLines(release: string, name: string): string[] {
  return readFileSync(releaseFile(release, name), 'utf8').trimEnd().split(/\r?\n/)
}
