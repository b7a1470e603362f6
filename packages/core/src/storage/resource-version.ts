import { invalid } from '../apimachinery/field-error.ts'
import { parseUint64 } from '../apimachinery/parse-int.ts'
import { InvalidStorageRequestError } from './storage-error.ts'

/** A stored object's version is a number, so it is easy to pass one where a request needs a string. */
export const versionMustBeString =
  'must be a string; convert a number with String(resourceVersion), or pass an empty string for the newest state'

/**
 * Parses a client's resource version (`pkg/storage/api_object_versioner.go: ParseResourceVersion`). It must be `''`,
 * which means 0, or a decimal uint64, which may have leading zeros. Anything else throws an
 * {@link InvalidStorageRequestError} with Go's message.
 */
export function parseResourceVersion(text: string): bigint {
  if (text === '' || text === '0') return 0n
  try {
    return parseUint64(text)
  } catch (error) {
    const detail = typeof text === 'string' ? (error as Error).message : versionMustBeString
    throw new InvalidStorageRequestError([invalid('resourceVersion', text, detail)])
  }
}

/** Formats an object's resource version as a string. Returns `''` for 0. */
export function printResourceVersion(resourceVersion: bigint | number): string {
  return Number(resourceVersion) === 0 ? '' : String(resourceVersion)
}

/** Formats a list's resource version as a string. Throws for 0, which is not valid for a list. */
export function printListResourceVersion(resourceVersion: bigint | number): string {
  const text = printResourceVersion(resourceVersion)
  if (text === '') throw new Error('illegal resource version from storage: 0')
  return text
}
