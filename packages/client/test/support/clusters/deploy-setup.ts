import { type KubeServer, createKubeServer } from '@freshread/mock-server'
import { onTestFinished } from 'vitest'
import { FreshReadSession, KubeClient, type KubeError, type KubeObject, type ObjectMeta } from '../../../src/index.ts'
import type { Deployment } from '../../../src/types.ts'
import { BASE } from './cluster.ts'
import { FakeClock } from '@freshread/core/testing'
import { crd, deployment as baseDeployment } from '../../../../../test/support/objects.ts'

export const PART_OF = 'applyset.kubernetes.io/part-of'
export const KINDS = 'applyset.kubernetes.io/contains-group-kinds'
export const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration'
/** Matches the request in which pruning lists a set's own members. */
export const LIST_OF_MEMBERS: RegExp = /labelSelector=[^&]*part-of%3D/

type Interceptor = (request: Request) => Promise<Response | void> | Response | void

type Written = KubeObject & Record<string, unknown>

/** A stored object, with the fields that the tests read. */
export interface Stored extends KubeObject {
  metadata: Required<ObjectMeta> & { managedFields: { manager: string }[] }
  data?: Record<string, string>
  spec: NonNullable<Deployment['spec']>
}

export interface DeploymentSetup {
  readonly kube: KubeClient
  readonly other: KubeClient
  readonly server: KubeServer
  /** `METHOD path?query` of each request of `kube`. */
  readonly sent: string[]
  readonly warnings: string[]
  /** Creates a further client with its own warnings. */
  readonly connect: (fetch?: (request: Request) => Promise<Response>) => { kube: KubeClient; warnings: string[] }
  /** Steps the clock until the call has ended. */
  readonly run: <T>(promise: Promise<T>) => Promise<T>
  /** Resolves with the error of a call that must fail. */
  readonly failure: (promise: Promise<unknown>) => Promise<Error & { errors: KubeError[] }>
  /** Runs `action` before the next matching requests of `kube`. A response that it returns replaces the server's. */
  readonly before: (pattern: RegExp, action: Interceptor, times?: number) => void
  /** Returns the requests that were neither GETs nor dry runs. */
  readonly writes: () => string[]
  readonly stored: (resource: string, name: string) => Promise<Stored>
  /** The names of a resource's objects that have an ApplySet's label. */
  readonly members: (resource: string) => Promise<string[]>
  /** Creates an object as a client-side `kubectl apply` does. */
  readonly kubectlApply: (object: KubeObject, fieldManager?: string) => Promise<void>
}

/** A server on a fake clock, a client under test (`kube`), and another client whose requests are not recorded. */
export function setUpDeployment(): DeploymentSetup {
  const clock = new FakeClock()
  const server: KubeServer = createKubeServer({ clock })
  onTestFinished(() => server.close())
  const warnings: string[] = []
  const sent: string[] = []
  const interceptors: { pattern: RegExp; action: Interceptor; times: number }[] = []
  const clientWith = (fetch: (request: Request) => Promise<Response>, log = warnings) => {
    const session = new FreshReadSession({ clock, random: () => 0.5, warn: (message) => log.push(message) })
    return new KubeClient({ baseURL: BASE, session, fetch: (url, init) => fetch(new Request(url, init)) })
  }
  let otherRequests = 0
  const other = clientWith((request) => {
    otherRequests++
    return server.fetch(request)
  })
  const kube = clientWith(async (request) => {
    const line = `${request.method} ${request.url.slice(BASE.length)}`
    sent.push(line)
    const found = interceptors.find(({ pattern, times }) => times > 0 && pattern.test(line))
    if (found) found.times--
    return (await found?.action(request)) ?? server.fetch(request)
  })
  // The fake clock stands still until the first request, because hashing and imports take real time.
  const run = async <T>(promise: Promise<T>): Promise<T> => {
    const requestsAtStart = sent.length + otherRequests
    const state = { isSettled: false }
    const end = () => (state.isSettled = true)
    promise.then(end, end)
    while (!state.isSettled) {
      await new Promise((resolve) => setImmediate(resolve))
      if (!state.isSettled && sent.length + otherRequests > requestsAtStart) await clock.step(50)
    }
    return promise
  }
  return {
    kube,
    other,
    server,
    sent,
    warnings,
    connect(fetch = (request) => server.fetch(request)) {
      const log: string[] = []
      const send = (request: Request) => {
        otherRequests++
        return fetch(request)
      }
      return { kube: clientWith(send, log), warnings: log }
    },
    run,
    failure: (promise) =>
      run(promise).then(
        () => Promise.reject(new Error('The call did not fail')),
        (error: Error & { errors: KubeError[] }) => error,
      ),
    before: (pattern: RegExp, action: Interceptor, times = 1) => void interceptors.push({ pattern, action, times }),
    writes: () => sent.filter((line) => !line.startsWith('GET') && !line.includes('dryRun=All')),
    stored: async (resource, name) =>
      (await server.dump(resource)).find(({ metadata }) => metadata.name === name) as unknown as Stored,
    members: async (resource: string) =>
      (await server.dump(resource)).flatMap(({ metadata }) => (metadata.labels?.[PART_OF] ? metadata.name! : [])),
    async kubectlApply(object, fieldManager = 'kubectl-client-side-apply') {
      const metadata = { ...object.metadata, annotations: { [LAST_APPLIED]: JSON.stringify(object) } }
      const resource = await run(other.kind(object.apiVersion!, object.kind!, { namespace: 'default' }))
      await run(resource.create({ ...object, metadata }, { fieldManager }))
    },
  }
}

/** Blocks callers until `count` have arrived. This makes calls overlap, although their hashing takes real time. */
export function barrier(count: number): () => Promise<void> {
  let open: () => void
  const opened = new Promise<void>((resolve) => (open = resolve))
  return () => {
    if (--count === 0) open()
    return opened
  }
}

export function configMap(
  name: string,
  metadata: object = {},
  data: Record<string, string> = { key: 'value' },
): Written {
  return { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, ...metadata }, data }
}

export function secret(name: string, fields: object = {}): Written {
  return { apiVersion: 'v1', kind: 'Secret', metadata: { name }, ...fields }
}

export function namespace(name: string): Written {
  return { apiVersion: 'v1', kind: 'Namespace', metadata: { name } }
}

export function deployment(container: object = {}, spec: object = {}): Written {
  return baseDeployment('web', 'web:1', spec, { name: 'web', ...container })
}

export function widgetCrd({
  versions = ['v1'],
  fields = ['size'],
  scope = 'Namespaced',
}: { versions?: string[]; fields?: string[]; scope?: string } = {}): Written {
  const properties = Object.fromEntries(fields.map((field) => [field, { type: 'integer' }]))
  const schema = { openAPIV3Schema: { type: 'object', properties: { spec: { type: 'object', properties } } } }
  return crd('Widget', { scope, versions: versions.map((name) => ({ name, storage: name === 'v1', schema })) })
}

export function widget(version = 'v1', spec: object = { size: 1 }): Written {
  return { apiVersion: `example.com/${version}`, kind: 'Widget', metadata: { name: 'w' }, spec }
}
