import type {
  ErrorCallback,
  KubeConfig,
  KubernetesObject,
  Informer as Like,
  ListPromise,
  ObjectCache,
  ObjectCallback,
} from '@kubernetes/client-node'
import { Informer } from '../runtime/informer.ts'
import type { KubeList } from '../protocol/kube-types.ts'
import { parseRequest } from '../protocol/request-path.ts'
import { type ListOptions, type Listing, type Page, ResourceClient } from '../api/resource-client.ts'
import type { FreshReadSession } from '../session/fresh-read-session.ts'
import { makeKubeClient } from './client-node.ts'

type Verb = 'add' | 'update' | 'delete' | 'change' | 'connect' | 'error'

const VERBS: readonly Verb[] = ['add', 'update', 'delete', 'change', 'connect', 'error']

/** What {@link makeInformer} makes: client-node's informer and cache, and the {@link Informer} that is behind them. */
export interface KubeConfigInformer<T extends KubernetesObject> extends Like<T>, ObjectCache<T> {
  /** Has more: `waitForFresh`, indexes, events with the object from before. */
  readonly informer: Informer<T>
  /** What the cache reflects: everything up to here. */
  latestResourceVersion(): string
}

/**
 * Takes the place of client-node's `makeInformer`: the same arguments, the same informer. It goes on by itself after
 * errors; to start it again in their handler does no harm.
 *
 * @param path a collection's: `/api/v1/namespaces/default/pods`
 * @param listFn lists that collection, with the same selector
 * @throws TypeError when `path` is no collection's
 */
export function makeInformer<T extends KubernetesObject>(
  kubeConfig: KubeConfig,
  path: string,
  listFn: ListPromise<T>,
  labelSelector?: string,
  { session }: { readonly session?: FreshReadSession } = {},
): KubeConfigInformer<T> {
  const request = parseRequest('GET', `http://cluster${path}`)
  if (request?.verb !== 'list') throw new TypeError(`makeInformer: path must be a collection's, got ${path}`)
  const { group, version, resource, namespace } = request
  const client = makeKubeClient(kubeConfig, session && { session })
  const listed = new ListedResource<T>(client, group ? `${group}/${version}` : version, resource, namespace)
  listed.listFn = listFn
  const informer = new Informer<T>(listed, { watchList: false, ...(labelSelector && { labelSelector }) })

  const each = (verb: Verb, callback: unknown, what: 'on' | 'off'): void => {
    if (!VERBS.includes(verb)) throw new TypeError(`makeInformer: unknown verb ${verb}`)
    for (const event of verb === 'change' ? (['add', 'update', 'delete'] as const) : [verb]) {
      informer[what](event, callback as () => void)
    }
  }
  return {
    informer,
    on: (verb: Verb, callback: ObjectCallback<T> | ErrorCallback) => each(verb, callback, 'on'),
    off: (verb: Verb, callback: ObjectCallback<T> | ErrorCallback) => each(verb, callback, 'off'),
    async start() {
      // As client-node's: it has listed then, or told an error.
      await new Promise<void>((resolve) => {
        const done = (): void => {
          informer.off('error', done)
          resolve()
        }
        informer.on('error', done)
        informer.start().whenSynced().then(done, done)
      })
    },
    async stop() {
      informer.stop()
    },
    get: (name, inNamespace) => informer.store.get(name, inNamespace),
    list: (inNamespace) =>
      informer.store.list().filter(({ metadata }) => !inNamespace || metadata?.namespace === inNamespace),
    latestResourceVersion: () => informer.store.resourceVersion,
  }
}

/** A resource whose objects are listed by somebody else. */
class ListedResource<T extends KubernetesObject> extends ResourceClient<T> {
  listFn!: ListPromise<T>

  override list(options: ListOptions = {}): Listing<T> {
    // One object is asked for to see where the server is.
    if (options.limit === 1) return super.list(options)
    const all = async (): Promise<KubeList<T>> => {
      const { metadata = {}, items } = await this.listFn()
      return { metadata: metadata as KubeList<T>['metadata'], items }
    }
    return {
      all,
      async *[Symbol.asyncIterator](): AsyncGenerator<Page<T>> {
        yield { ...(await all()), restarted: false }
      },
    }
  }
}
