// The addresses whose Kubernetes requests must not reach the network. A mock server's address stays guarded until the
// process exits or the page unloads, because a retry can outlive its test.
import { isClusterOnlyPath, prefixOf, resourcePathOf, urlMatcher, type ServerAddress } from '../match.ts'

/** A URL prefix, the predicate of a RegExp or a function, or `undefined` for every address. */
type Guarded = string | ((url: URL) => unknown) | undefined

/**
 * Jest loads this module again for each test file, but all files share Node's sockets, so they share the addresses too.
 * A function keeps its file's sandbox in memory. Keys are therefore strings, and a later file's entry replaces the
 * equivalent entry of an earlier file.
 */
const SHARED = Symbol.for('freshread.guardedAddresses')
let addresses: Map<string, Guarded> | undefined

/** Functions with the same source can capture different values, so their position here is part of their key. */
const functions: ServerAddress[] = []
let temporaryGuards = 0

function sharedAddresses(): Map<string, Guarded> {
  if (addresses !== undefined) return addresses
  const owner: object = globalThis.process?.getBuiltinModule?.('node:net')?.Socket ?? globalThis
  return (addresses = (owner as { [SHARED]?: Map<string, Guarded> })[SHARED] ??= new Map())
}

/** Guards a mock server's `baseUrl`, or every address if it has none. */
export function addGuardedAddress(baseUrl: ServerAddress | undefined): void {
  if (baseUrl === undefined || typeof baseUrl === 'string') {
    const prefix = baseUrl && prefixOf(baseUrl)
    sharedAddresses().set(String(prefix), prefix)
    return
  }
  if (typeof baseUrl === 'function' && !functions.includes(baseUrl)) functions.push(baseUrl)
  sharedAddresses().set(`${functions.indexOf(baseUrl)} ${String(baseUrl)}`, urlMatcher(baseUrl))
}

/** Guards every address until the returned function is called. */
export function guardEveryAddress(): () => void {
  const key = `temporary ${temporaryGuards++}`
  sharedAddresses().set(key, undefined)
  return () => void sharedAddresses().delete(key)
}

/** Whether `url` names a Kubernetes resource at a guarded address. Its scheme must be `http` or `https`. */
export function isGuardedResource(url: URL): boolean {
  const path = resourcePathOf(url.pathname)
  if (path === undefined) return false
  return [...sharedAddresses().values()].some((address) => {
    // At an unknown address, a path such as /api/v1/events can belong to an application.
    if (address === undefined) return isClusterOnlyPath(path)
    if (typeof address === 'string') return `${url.origin}${url.pathname}/`.startsWith(`${address}/`)
    try {
      return address(url) !== undefined
    } catch {
      // A user's `baseUrl` function can throw once its test has cleaned up, which must not crash a socket's write.
      return true
    }
  })
}
