import { EventEmitter, once } from 'node:events'
import {
  Controller,
  EventRecorder,
  FreshReadSession,
  Informer,
  KubeCache,
  KubeClient,
  LeaderElector,
  type Logger,
  type SessionOptions,
  createKubeProxy,
  execInPod,
  followPodLogs,
  waitFor,
} from '@freshread/client'
import { connect, portForward, runOperator } from '@freshread/client/node'
import { attachFreshRead } from '@freshread/client/axios'
import { create } from 'axios'
import { changingMap, mapsOf, pod, podsOf, startPod } from './fixtures.ts'
import { type Context, MB, type Workload } from './workload.ts'

const MAPS = '/api/v1/namespaces/default/configmaps'

/** Counting heap objects blocks the process for seconds. These durations keep it from losing its Lease meanwhile. */
const LONG_LEASE = { leaseDurationMs: 600_000, renewDeadlineMs: 300_000 }

const logger: Logger = { debug() {}, info() {}, warn: console.error, error: console.error, child: () => logger }

const clientOf = ({ kubeconfig }: Context): KubeClient => connect({ config: kubeconfig })

/** Replaces 1% of the pods between lists, which moves the boundaries of the pages. */
function pagedLists(count: number, limit: number, hasInformer: boolean): Workload {
  return {
    operations: 50,
    maxGrowthBytes: 3 * MB,
    maxRetainedBytes: 7 * MB,
    async start(context) {
      const [pods, others] = [podsOf(clientOf(context)), podsOf(clientOf(context))]
      // The prefix scatters new names across the pages.
      const nameOf = (index: number): string => `web-${(index * index) % 7919}-${index}`
      for (let index = 0; index < count; index++) await others.create(pod(nameOf(index)))
      if (hasInformer) await new Informer(pods).start().whenSynced()
      let oldest = 0
      return async () => {
        for (const end = oldest + count / 100; oldest < end; oldest++) {
          await others.delete(nameOf(oldest))
          await others.create(pod(nameOf(oldest + count)))
        }
        await pods.list({ limit }).all()
      }
    },
  }
}

function requests(tls: boolean): Workload {
  return {
    operations: 2000,
    server: { tls },
    async start(context) {
      const kube = clientOf(context)
      const change = await changingMap(kube)
      return async (index) => {
        await change(index)
        const derived = kube.with({ session: new FreshReadSession() })
        await mapsOf(index % 2 ? kube : derived).get('a', { signal: context.signal, timeoutMs: 60_000 })
      }
    },
  }
}

type Adapter = (session: FreshReadSession, signal: AbortSignal) => (url: string) => Promise<unknown>

const throughFetch: Adapter = (session, signal) => async (url) => (await session.fetch(url, { signal })).text()

const throughAxios: Adapter = (session, signal) => {
  const axios = create()
  attachFreshRead(axios, session)
  return (url) => axios.get(url, { signal })
}

/** The session then creates an AbortSignal for each attempt, which could leak. It does not by default. */
const UNPIN: SessionOptions = { fallback: 'unpin' }

/** Reads recent writes through an adapter. Every read passes the same long-lived AbortSignal to the session. */
function pinnedReads(adapt: Adapter, options: SessionOptions = {}): Workload {
  return {
    operations: 3000,
    async start(context) {
      const kube = clientOf(context).with({ session: new FreshReadSession(options) })
      const change = await changingMap(kube)
      const read = adapt(kube.session, context.signal)
      return async (index) => {
        if (index % 10 === 0) await change(index)
        await read(context.url + MAPS + (index % 2 ? '/a' : '') + '?resourceVersion=0')
      }
    },
  }
}

/** A view waits for its watch in different code with `fallback: 'unpin'`. */
function cachedReads(options: SessionOptions = {}): Workload {
  return {
    operations: 2000,
    async start(context) {
      const kube = connect({ session: new FreshReadSession(options), config: context.kubeconfig })
      const cache = new KubeCache()
      const change = await changingMap(kube)
      const limits = { signal: context.signal, timeoutMs: 60_000 }
      return async (index) => {
        // Write only occasionally. The cache remembers up to 10,000 changes, and filling that log would look like a
        // leak.
        if (index % 10 === 0) await change(index)
        await cache.of(mapsOf(kube)).get('a', limits)
        await cache
          .of(mapsOf(kube), { namespaceSelector: 'kubernetes.io/metadata.name=default' })
          .waitForSession(limits)
      }
    },
  }
}

export const clientWorkloads: Readonly<Record<string, Workload>> = {
  'paged lists': pagedLists(2000, 100, false),
  'paged lists beside an informer': pagedLists(5000, 500, true),
  'requests over HTTP/1.1': requests(false),
  'requests over HTTP/2': requests(true),
  'fetch adapter': pinnedReads(throughFetch),
  'fetch adapter with fallback: unpin': pinnedReads(throughFetch, UNPIN),
  'axios adapter': pinnedReads(throughAxios),
  'axios adapter with fallback: unpin': pinnedReads(throughAxios, UNPIN),
  proxy: {
    operations: 1500,
    start(context) {
      const kube = clientOf(context)
      const proxy = createKubeProxy({ resources: ['configmaps'], client: () => kube.with({ namespace: 'default' }) })
      return async () => (await proxy(new Request(context.url + MAPS))).text()
    },
  },
  'kept messages about large invalid responses': {
    operations: 20,
    maxGrowthBytes: 2 * MB,
    start({ url }) {
      const kube = new KubeClient({ baseURL: url, fetch: async () => new Response('x'.repeat(MB)) })
      const messages: string[] = []
      return () =>
        mapsOf(kube)
          .get('a')
          .catch((error: Error) => messages.push(error.message))
    },
  },
  'cached reads': cachedReads(),
  'cached reads with fallback: unpin': cachedReads(UNPIN),
  'short watches and waits': {
    operations: 700,
    async start(context) {
      const { signal } = context
      const maps = mapsOf(clientOf(context))
      await maps.create({ metadata: { name: 'a' } })
      return async () => {
        await waitFor(maps, 'a', Boolean, { signal, timeoutMs: 60_000 })
        for await (const _ of maps.watch({ signal })) break
      }
    },
  },
  'Lease renewals': {
    operations: 3000,
    start(context) {
      const kube = clientOf(context)
      const leases = kube.resource('coordination.k8s.io/v1', 'leases').in('default')
      const elector = new LeaderElector(leases, { name: 'leader', identity: 'a', retryPeriodMs: 1, ...LONG_LEASE })
      void elector.run(async (leading) => void (await once(leading, 'abort')), { signal: context.signal })
      const renewals = leases.watch()
      return () => renewals.next()
    },
  },
  'operator with a controller and Events': {
    operations: 2000,
    async start(context) {
      const change = await changingMap(clientOf(context))
      const reconciled = new EventEmitter()
      void runOperator({
        name: 'leaks',
        client: clientOf(context),
        signal: context.signal,
        logger,
        leaderElection: LONG_LEASE,
        controllers({ kube, cache }) {
          const events = new EventRecorder(kube, { component: 'leaks' })
          const controller = new Controller({
            for: cache.of(mapsOf(kube)),
            async reconcile(map, { signal }) {
              await cache.of(mapsOf(kube)).list({ signal, timeoutMs: 60_000 })
              events.normal(map, 'Reconciled', `Version ${map.metadata?.resourceVersion}`)
              reconciled.emit(map.data?.['value'] ?? '')
            },
          })
          return [controller]
        },
      })
      return (index) => Promise.all([once(reconciled, String(index)), change(index)])
    },
  },
  'logs, exec and a forwarded port': {
    operations: 300,
    server: { preset: 'kind' },
    async start(context) {
      const { signal } = context
      const pods = await startPod(clientOf(context))
      const forward = await portForward(pods, 'web', 80, { signal })
      const axios = create({ headers: { connection: 'close' } })
      return async () => {
        await execInPod(pods, 'web', ['true'], { signal, timeoutMs: 60_000 })
        for await (const _ of followPodLogs(pods, 'web', { signal, tailLines: 1 })) break
        await axios.get(forward.url)
      }
    },
  },
}
