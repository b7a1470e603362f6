import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { extractRelease } from '../project.ts'
import type { PermittedDifference } from './compare.ts'

const FOLDER = 'test/compatibility/behaviour'

/**
 * Returns the differences that a release was permitted from the one before it. Recording the release has emptied that
 * list, so this extracts it from the release's commit into `checkout`.
 */
export async function differencesPermittedIn(release: string, checkout: string): Promise<PermittedDifference[]> {
  extractRelease(checkout, release, ['package.json', FOLDER])
  const url = pathToFileURL(join(checkout, FOLDER, 'permitted-differences.ts'))
  const { PERMITTED_DIFFERENCES } = (await import(url.href)) as { PERMITTED_DIFFERENCES: PermittedDifference[] }
  return PERMITTED_DIFFERENCES
}
