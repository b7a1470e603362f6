import { existsSync } from 'node:fs'
import { readReleaseLines, releaseFile, releases } from '../releases.ts'

/** The releases that have recorded a file. A format has no samples from before it existed. */
export function releasesWith(name: string): string[] {
  const found = releases.filter((release) => existsSync(releaseFile(release, name)))
  if (found.length === 0) throw new Error(`No release has recorded ${name}`)
  return found
}

/** Parses a release's file, which has one line of JSON for each record. */
export function recordsOf<Parsed>(release: string, name: string): Parsed[] {
  return readReleaseLines(release, name).map((line) => JSON.parse(line) as Parsed)
}
