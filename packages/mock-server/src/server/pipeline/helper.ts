import type { KV } from '@freshread/core'
import { isSmall, SMALL_BYTES } from '../../apiserver/resources/is-small.ts'
import type { MutableRegistry } from '../../apiserver/resources/mutable-registry.ts'
import type { ResourceStorages } from '../../apiserver/resources/resource-storages.ts'
import { keyOfAny } from '../../apiserver/resources/storage-key.ts'
import type { UserInfo } from '../../apiserver/resources/strategy.ts'
import type { RequestTrace, VerbHost } from '../../apiserver/scope.ts'
import type { KubeRequest, KubeResponse } from '../../apiserver/endpoints/wire/message.ts'
import type { Route, Verb } from '../../apiserver/endpoints/routing.ts'

/** A request as it goes to a {@link Helper}'s thread. */
export type HelperRequest = Omit<KubeRequest, 'signal'>

/** What a helper has answered: a whole body, and how the request was served. */
export interface HelperAnswer {
  readonly response: KubeResponse
  readonly trace: RequestTrace
  /** Why it was refused, where a Status says so. */
  readonly reason?: string | undefined
}

/** Answers requests that would keep the server from others. */
export interface Helper {
  /** Throws the Status for a request that took too much. */
  answer(request: KubeRequest, user: UserInfo): Promise<HelperAnswer>
  /** The server begins anew, or ends: the helper forgets what it knows once it has answered what is under way. */
  retire(): void
}

/** What a helper needs of the server that it helps. */
export interface Helped {
  readonly registry: MutableRegistry
  readonly kv: () => KV
  /** Does what is to be done after a write; of the object it sees the metadata. */
  readonly afterWrite: VerbHost['afterWrite']
}

/** Verbs that a helper answers. */
export const CHANGES: ReadonlySet<Verb> = new Set(['create', 'update', 'patch', 'delete'])

/** Whether a write may take long: its body is large, or the object that it changes is, as far as the cache knows. */
export async function takesLong(request: KubeRequest, route: Route, storages: ResourceStorages): Promise<boolean> {
  const { verb, resource, namespace, name } = route
  if (!CHANGES.has(verb)) return false
  if ((request.body?.length ?? 0) > SMALL_BYTES) return true
  if (name === '' || !resource.verbs.includes('watch')) return false
  const key = keyOfAny(resource, namespace, name)
  const known = storages.of(resource).get(key, { resourceVersion: '0', ignoreNotFound: true })
  // A write needs no cache: what is wrong with one is not its business.
  const stored = await known.catch(() => undefined)
  return stored !== undefined && !isSmall(stored.object)
}
