import { onTestFinished } from 'vitest'
import { Informer, type InformerOptions, type KubeObject, type ResourceClient } from '../../../src/index.ts'
import { statusResponse, stubClient } from './stub-client.ts'

type Respond = (request: Request) => Response | Promise<Response>

/** A ConfigMap in the namespace `default`, with the label `app=web`. */
export function item(name: string, version: number, metadata: object = {}): KubeObject {
  const identity = { name, namespace: 'default', uid: `uid-${name}`, resourceVersion: String(version) }
  return { apiVersion: 'v1', kind: 'ConfigMap', metadata: { ...identity, labels: { app: 'web' }, ...metadata } }
}

export function bookmark(version: number, annotations?: Record<string, string>): KubeObject {
  return { metadata: { resourceVersion: String(version), ...(annotations && { annotations }) } }
}

export const INITIAL_EVENTS_END = { 'k8s.io/initial-events-end': 'true' }

export function notFound(name: string): Response {
  return statusResponse(404, { details: { name, kind: 'configmaps' } })
}

/** Records whether a promise has settled: `pending`, `resolved` or the error's message. */
export function track(promise: Promise<unknown>): { state: string } {
  const tracked = { state: 'pending' }
  promise.then(
    () => (tracked.state = 'resolved'),
    (error: Error) => (tracked.state = error.message),
  )
  return tracked
}

interface ManualServer extends ReturnType<typeof stubClient> {
  readonly maps: ResourceClient<KubeObject>
  /** The objects and resourceVersion that lists and GETs return. */
  readonly storage: { items: KubeObject[]; version: number }
  /** Replaces the responses to one kind of request, such as `watch-list`, `probe`, `metadata get` or `write`. */
  readonly overrides: Map<string, Respond>
  /** The open watches. */
  readonly watches: Set<ReadableStreamDefaultController<Uint8Array>>
  /** Returns the requests since the last call, each as its kind and resourceVersion. */
  takeRequests(): string[]
  /** Sends an event to every open watch. */
  send(type: string, object: object): Promise<void>
  endWatch(): Promise<void>
  /** Sends a patch whose response is `object`. It does not change `storage` or produce a watch event. */
  write(object: KubeObject): Promise<void>
  /** Sends a successful delete. It does not change `storage` or produce a watch event. */
  remove(name: string): Promise<void>
  /** Starts an informer, by default with `watchList: false`, and clears the request log. */
  follow(options?: InformerOptions<KubeObject>): Promise<{ informer: Informer; errors: string[] }>
}

/** A server for one collection, whose watches deliver only the events that the test sends. */
export function manualServer(items: KubeObject[] = []): ManualServer {
  const storage = { items, version: 10 }
  const overrides = new Map<string, Respond>()
  const sent: string[] = []
  const watches = new Set<ReadableStreamDefaultController<Uint8Array>>()

  function openWatch({ signal }: Request): Response {
    const start = (body: ReadableStreamDefaultController<Uint8Array>): void => {
      watches.add(body)
      signal.addEventListener('abort', () => watches.delete(body) && body.error(signal.reason))
    }
    return new Response(new ReadableStream({ start }))
  }

  const stub = stubClient(({ pathname, searchParams }, request) => {
    const kind = kindOf(request)
    const name = pathname.split('/').at(-1)!
    sent.push([kind, searchParams.get('resourceVersion')].filter(Boolean).join(' '))
    const override = overrides.get(kind)
    if (override) return override(request)
    if (kind.startsWith('watch')) return openWatch(request)
    if (!kind.endsWith('get')) {
      return Response.json({ metadata: { resourceVersion: String(storage.version) }, items: storage.items })
    }
    const found = storage.items.find(({ metadata }) => metadata?.name === name)
    return found ? Response.json(found) : notFound(name)
  })
  const { kube, clock } = stub
  const maps = kube.resource<KubeObject>('v1', 'configmaps', { namespace: 'default' })

  return {
    ...stub,
    maps,
    storage,
    overrides,
    watches,
    takeRequests: (): string[] => sent.splice(0),
    async send(type: string, object: object): Promise<void> {
      for (const body of watches) body.enqueue(new TextEncoder().encode(`${JSON.stringify({ type, object })}\n`))
      await clock.step(0)
    },
    async endWatch(): Promise<void> {
      for (const body of watches) body.close()
      watches.clear()
      await clock.step(0)
    },
    async write(object: KubeObject): Promise<void> {
      overrides.set('write', () => Response.json(object))
      await maps.in(object.metadata!.namespace!).patch(object.metadata!.name!, {})
      sent.pop()
    },
    async remove(name: string): Promise<void> {
      overrides.set('write', () => Response.json({ kind: 'Status', details: { name, uid: `uid-${name}` } }))
      await maps.delete(name)
      sent.pop()
    },
    async follow(options: InformerOptions<KubeObject> = {}) {
      const informer = new Informer(maps, { watchList: false, ...options })
      const errors: string[] = []
      informer.on('error', (error) => errors.push((error as Error).message)).start()
      onTestFinished(() => informer.stop())
      await clock.step(0)
      sent.length = 0
      return { informer, errors }
    },
  }
}

function kindOf({ url, method, headers }: Request): string {
  const { pathname, searchParams } = new URL(url)
  if (method !== 'GET') return 'write'
  if (searchParams.has('watch')) return searchParams.has('sendInitialEvents') ? 'watch-list' : 'watch'
  if (searchParams.get('limit') === '1') return 'probe'
  const verb = pathname.endsWith('/configmaps') ? 'list' : 'get'
  return headers.get('accept')?.includes('PartialObjectMetadata') ? `metadata ${verb}` : verb
}
