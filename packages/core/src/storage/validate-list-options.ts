import { newBadRequest } from '../apimachinery/api-errors.ts'
import { decodeContinue } from './continue-token.ts'
import { parseResourceVersion } from './resource-version.ts'
import type { ListOptions } from './storage.ts'

/** The revision and key at which a list starts reading. */
export interface ListPosition {
  /** The exact revision to read at; 0 for the latest. */
  readonly withRevision: bigint
  /** The full key to start at; `''` for the beginning. */
  readonly continueKey: string
}

/**
 * Determines the revision and key at which a list starts, from its resourceVersion, resourceVersionMatch and continue
 * token (`pkg/storage/interfaces.go: ValidateListOptions`). Throws a 400 for invalid options, or a plain Error for an
 * unknown resourceVersionMatch.
 * @param keyPrefix the key prefix of the list, which is prepended to the continue token's start key. It ends in a slash
 * for a recursive list
 */
export function validateStorageListOptions(
  keyPrefix: string,
  options: Pick<ListOptions, 'recursive' | 'resourceVersion' | 'resourceVersionMatch' | 'predicate'>,
): ListPosition {
  const { resourceVersion, resourceVersionMatch, predicate, recursive } = options
  if (recursive && predicate.continue !== '') {
    const { startKey, resourceVersion: tokenVersion } = readToken(predicate.continue, keyPrefix)
    if (resourceVersion !== '' && resourceVersion !== '0') {
      throw newBadRequest('specifying resource version is not allowed when using continue')
    }
    return { withRevision: tokenVersion > 0n ? tokenVersion : 0n, continueKey: startKey }
  }
  if (resourceVersion === '') return { withRevision: 0n, continueKey: '' }
  const parsed = parseRequestedVersion(resourceVersion)
  switch (resourceVersionMatch) {
    case 'NotOlderThan':
      return { withRevision: 0n, continueKey: '' }
    case 'Exact':
      return { withRevision: parsed, continueKey: '' }
    case '':
      // Without resourceVersionMatch, a list with a limit is read at exactly the requested version. Clients that
      // predate resourceVersionMatch rely on this.
      return { withRevision: recursive && predicate.limit > 0 ? parsed : 0n, continueKey: '' }
    default:
      throw new Error(`unknown ResourceVersionMatch value: ${resourceVersionMatch}`)
  }
}

/** Throws a TypeError if a list has no options or no predicate. */
export function requirePredicate(options: Partial<ListOptions> | undefined): void {
  if (options?.predicate !== undefined) return
  throw new TypeError(
    'getList: option predicate is missing. To list everything, pass ' +
      "{ resourceVersion: '', resourceVersionMatch: '', predicate: new SelectionPredicate(), recursive: true }",
  )
}

function readToken(token: string, keyPrefix: string): ReturnType<typeof decodeContinue> {
  try {
    return decodeContinue(token, keyPrefix)
  } catch (error) {
    throw newBadRequest(`invalid continue token: ${(error as Error).message}`)
  }
}

/** Parses a resource version. Throws a 400 if it is malformed. */
export function parseRequestedVersion(resourceVersion: string): bigint {
  try {
    return parseResourceVersion(resourceVersion)
  } catch (error) {
    throw newBadRequest(`invalid resource version: ${(error as Error).message}`)
  }
}
