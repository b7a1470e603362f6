// Discovery needs the hash synchronously, but Web Crypto is asynchronous, so use a JavaScript implementation of SHA-256.
import { sha256 } from '@noble/hashes/sha2.js'

/**
 * Computes the `storageVersionHash` that discovery reports for a resource
 * (`pkg/endpoints/discovery: StorageVersionHash`).
 */
export function storageVersionHash(group: string, version: string, kind: string): string {
  return sha256(new TextEncoder().encode(`${group}/${version}/${kind}`))
    .subarray(0, 8)
    .toBase64()
}
