// Discovery needs the hash synchronously, and Web Crypto is asynchronous, so use a JavaScript implementation.
import { sha256 } from '@noble/hashes/sha2.js'
import { encodeBase64 } from '../../lib/go/base64.ts'

/** Identifies a storage version in discovery (`pkg/endpoints/discovery: StorageVersionHash`). */
export function storageVersionHash(group: string, version: string, kind: string): string {
  return encodeBase64(sha256(new TextEncoder().encode(`${group}/${version}/${kind}`)).subarray(0, 8))
}
