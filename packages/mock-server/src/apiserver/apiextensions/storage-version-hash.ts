// Discovery needs the hash synchronously, but Web Crypto is asynchronous, so use a JavaScript implementation of SHA-256.
import { sha256 } from '@noble/hashes/sha2.js'
import { encodeBase64 } from '../../lib/go/base64.ts'

/**
 * Computes the `storageVersionHash` that discovery reports for a resource
 * (`pkg/endpoints/discovery: StorageVersionHash`).
 */
export function storageVersionHash(group: string, version: string, kind: string): string {
  return encodeBase64(sha256(new TextEncoder().encode(`${group}/${version}/${kind}`)).subarray(0, 8))
}
