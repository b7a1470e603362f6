import { FakeClock } from '@freshread/core/testing'
import { type KubeServer, createKubeServer } from '@freshread/mock-server'
import { onTestFinished } from 'vitest'
import { widgetDefinition } from '../../../../../test/support/widgets.ts'
import { FreshReadSession, KubeCache, KubeClient, type KubeObject, type ResourceClient } from '../../../src/index.ts'
import { BASE, settle } from './cluster.ts'

/** Returns a response in place of the server's, or `undefined` to pass the request on. */
type Interceptor = (request: Request) => Promise<Response> | Response | undefined

/** A client with its own session and network. */
export interface Process {
  readonly kube: KubeClient
  readonly warnings: string[]
  intercept: Interceptor | undefined
}

export interface OperatorCluster {
  readonly clock: FakeClock
  readonly server: KubeServer
  /** Another client, for a test's own writes. */
  readonly admin: KubeClient
  /** Steps the clock until the promise settles. */
  readonly run: <T>(promise: Promise<T>) => Promise<T>
  readonly connect: () => Process
  /** Creates a ConfigMap in the namespace `default`. */
  readonly create: (name: string, metadata?: object) => Promise<KubeObject>
  /** Creates a cache that closes with the test, after `signal` has aborted. */
  readonly createCache: () => KubeCache
  readonly signal: AbortSignal
  readonly close: () => Promise<void>
}

export const WIDGETS_CRD: KubeObject = widgetDefinition({ 'x-kubernetes-preserve-unknown-fields': true })

export const mapsOf = (kube: KubeClient): ResourceClient => kube.resource('v1', 'configmaps', { namespace: 'default' })
export const secretsOf = (kube: KubeClient): ResourceClient => kube.resource('v1', 'secrets', { namespace: 'default' })
export const widgetsOf = (kube: KubeClient): ResourceClient =>
  kube.resource('example.com/v1', 'widgets', { namespace: 'default' })

/** Returns an interceptor that denies one verb on one resource with an RBAC-style 403. */
export function forbid(verb: 'list' | 'watch' | 'create' | 'update', resource: string): Interceptor {
  return ({ url, method }) => {
    const { pathname, searchParams } = new URL(url)
    const read = searchParams.has('watch') ? 'watch' : pathname.endsWith(resource) && 'list'
    const requested = { GET: read, POST: 'create', PUT: 'update' }[method]
    if (!pathname.includes(`/${resource}`) || requested !== verb) return undefined
    const message = `${resource} is forbidden: User "operator" cannot ${verb} resource "${resource}"`
    return Response.json({ kind: 'Status', code: 403, reason: 'Forbidden', message }, { status: 403 })
  }
}

/** A mock server on a fake clock, for controllers and operators in several processes. */
export function operatorCluster(): OperatorCluster {
  const clock = new FakeClock()
  const server = createKubeServer({ clock })
  const stop = new AbortController()
  const caches: KubeCache[] = []
  const run = <T>(promise: Promise<T>): Promise<T> => settle(clock, promise)
  const connect = (): Process => {
    const warnings: string[] = []
    const session = new FreshReadSession({ clock, random: () => 0.5, warn: (message) => void warnings.push(message) })
    const fetch = async (url: string, init: RequestInit): Promise<Response> =>
      process.intercept?.(new Request(url, init)) ?? server.fetch(new Request(url, init))
    const process: Process = { kube: new KubeClient({ baseURL: BASE, session, fetch }), warnings, intercept: undefined }
    return process
  }
  const admin = connect().kube
  const close = async (): Promise<void> => {
    stop.abort()
    await clock.step(0)
    for (const cache of caches) await cache.close()
    await server.close()
  }
  onTestFinished(close)
  return {
    clock,
    server,
    admin,
    run,
    connect,
    close,
    signal: stop.signal,
    create: (name, metadata) => run(mapsOf(admin).create({ metadata: { name, ...metadata } })),
    createCache: () => caches[caches.push(new KubeCache()) - 1]!,
  }
}
