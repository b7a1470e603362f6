// A node whose logs and statuses a test controls, behind the mock's API server. It follows the kubelet's rules for
// choosing a run, for records, and for `tailLines`, `sinceTime` and `limitBytes`.
import { ReadableStream } from 'node:stream/web'
import { FakeClock } from '@freshread/core/testing'
import { type KubeServer, createKubeServer } from '@freshread/mock-server'
import { FreshReadSession, KubeClient, type ResourceClient } from '../../../src/index.ts'
import { BASE, settle } from './cluster.ts'
import { statusResponse } from '../stubs/stub-client.ts'

interface Run {
  records: { time: number; timestamp: string; text: string }[]
  startedAt: string
  finishedAt?: string
}

/** Interrupts a response after `bytes`: with a normal end, a connection reset, a kubelet error message, or a hang. */
export interface Cut {
  bytes: number
  how: 'end' | 'reset' | 'message' | 'hang'
}

export interface LogNode {
  clock: FakeClock
  server: KubeServer
  /** A client whose log requests this node serves. The only pod is "p", with the container "c". */
  pods: ResourceClient
  /** A client that calls the API server directly, without the simulated latency. */
  admin: ResourceClient
  warnings: string[]
  streams: ReadonlySet<unknown>
  /** A queue of interruptions. Each upcoming log response uses one. */
  cuts: Cut[]
  /** Responds to log requests in place of the node. */
  refuse: ((query: URLSearchParams) => Response | undefined) | undefined
  lacksWatchers: boolean
  latencyMs: number
  sentBytes: number
  start(): void
  /** Writes records that share one timestamp. */
  write(texts: string[], earlierMs?: number): void
  exit(options?: { waits?: boolean }): void
  rotate(): void
  cutStreams(how: Cut['how']): void
  /** Sends the container's state to the API server. */
  report(phase?: string): Promise<unknown>
  finish(): Promise<void>
}

const FSNOTIFY = 'failed to create fsnotify watcher: too many open files'

export async function startLogNode({
  restartPolicy = 'OnFailure',
  skewMs = 0,
  isCoarse = false,
}: { restartPolicy?: string; skewMs?: number; isCoarse?: boolean } = {}): Promise<LogNode> {
  const clock = new FakeClock()
  const server = createKubeServer({ clock })
  const runs: Run[] = []
  const streams = new Set<{ pump(): void; cut(how: Cut['how']): void }>()
  const warnings: string[] = []
  let isWaiting = false
  let sequence = 0
  const second = () => new Date(clock.now() + skewMs).toISOString().replace(/\.\d+/, '')
  const pumpAll = () => streams.forEach((stream) => stream.pump())
  const podsOver = (fetch: (url: string, init: RequestInit) => Promise<Response>) => {
    const session = new FreshReadSession({ clock, random: () => 0.5, warn: (message) => warnings.push(message) })
    return new KubeClient({ baseURL: BASE, fetch, session }).resource('v1', 'pods', { namespace: 'default' })
  }
  const admin = podsOver(server.fetch)

  function serveLog(query: URLSearchParams, signal: AbortSignal): Response {
    const run = runs.at(query.has('previous') && !isWaiting ? -2 : -1)
    if (!run) return statusResponse(400, { message: 'previous terminated container "c" in pod "p" not found' })
    const since = Date.parse(query.get('sinceTime')?.replace(/\.\d+/, '') ?? '')
    const planned = node.cuts.shift()
    let { records } = run
    let next = Math.max(0, records.length - Number(query.get('tailLines') ?? Infinity))
    const limit = Number(query.get('limitBytes') ?? Infinity)
    let bytesLeft = Math.min(planned?.bytes ?? Infinity, limit)
    let isNewLine = true
    let end: Cut['how'] | undefined
    let wake = () => {}
    const stream = { pump: () => wake(), cut: (how: Cut['how']) => ((end ??= how), wake()) }
    async function* chunks() {
      try {
        while (!signal.aborted && (!end || end === 'hang')) {
          const record = end ? undefined : records[next]
          if (record) {
            next++
            const prefix = isNewLine && query.has('timestamps') ? `${record.timestamp} ` : ''
            isNewLine = record.text.endsWith('\n')
            if (record.time < since) continue
            const bytes = Buffer.from(prefix + record.text)
            const sent = bytes.subarray(0, bytesLeft)
            if ((bytesLeft -= bytes.length) <= 0) end = planned && planned.bytes < limit ? planned.how : 'end'
            node.sentBytes += sent.length
            yield sent
          } else if (!end && records !== run!.records) [records, next] = [run!.records, 0]
          else if (!end && query.has('follow') && node.lacksWatchers) end = 'message'
          else if (!end && (run!.finishedAt || !query.has('follow'))) return
          else await new Promise<void>((resolve) => (wake = resolve))
        }
        if (end === 'message') yield Buffer.from(FSNOTIFY)
        if (end === 'reset') throw Object.assign(new TypeError('terminated'), { code: 'ECONNRESET' })
      } finally {
        streams.delete(stream)
      }
    }
    streams.add(stream)
    signal.addEventListener('abort', () => (streams.delete(stream), wake()))
    return new Response(ReadableStream.from(chunks()) as never)
  }

  const node: LogNode = {
    clock,
    server,
    admin,
    warnings,
    streams,
    cuts: [],
    refuse: undefined,
    lacksWatchers: false,
    latencyMs: 0,
    sentBytes: 0,
    pods: podsOver(async (url, init): Promise<Response> => {
      if (node.latencyMs) await new Promise<void>((resolve) => clock.setTimeout(resolve, node.latencyMs))
      const response = await server.fetch(url, init)
      const { pathname, searchParams } = new URL(url)
      if (!pathname.endsWith('/log') || !response.ok) return response
      return node.refuse?.(searchParams) ?? serveLog(searchParams, init.signal ?? new AbortController().signal)
    }),

    start() {
      isWaiting = false
      runs.push({ records: [], startedAt: second() })
    },
    write(texts: string[], earlierMs = 0) {
      const time = clock.now() + skewMs - earlierMs
      const timestamp = new Date(time)
        .toISOString()
        .replace('Z', `${String(isCoarse ? 0 : ++sequence).padStart(6, '0')}Z`)
      runs.at(-1)!.records.push(...texts.map((text) => ({ time, timestamp, text })))
      pumpAll()
    },
    exit({ waits = false } = {}) {
      runs.at(-1)!.finishedAt = second()
      isWaiting = waits
      pumpAll()
    },
    rotate: () => void (runs.at(-1)!.records = []),
    cutStreams: (how: Cut['how']) => streams.forEach((stream) => stream.cut(how)),
    report(phase = 'Running') {
      const stateOf = (run: Run | undefined) => {
        if (!run) return {}
        const { startedAt, finishedAt } = run
        return finishedAt
          ? { terminated: { startedAt, finishedAt, exitCode: 1, containerID: 'test://c' } }
          : { running: { startedAt } }
      }
      const [state, lastState] = isWaiting
        ? [{ waiting: { reason: 'CrashLoopBackOff' } }, stateOf(runs.at(-1))]
        : [stateOf(runs.at(-1)), stateOf(runs.at(-2))]
      const status = {
        name: 'c',
        image: 'i',
        imageID: '',
        ready: true,
        containerID: 'test://c',
        restartCount: runs.length - 1,
        state,
        lastState,
      }
      return admin.status.patch('p', { status: { phase, containerStatuses: [status] } }, 'merge')
    },
    async finish() {
      node.exit()
      await node.report('Failed')
    },
  }
  await settle(
    clock,
    admin.create({
      metadata: { name: 'p' },
      spec: { restartPolicy, containers: [{ name: 'c', image: 'i' }] },
    } as never),
  )
  return node
}

/** Consumes an iterable in the background. */
export function consume<T>(source: AsyncIterable<T>, afterEach?: () => unknown): { values: T[]; done: Promise<T[]> } {
  const values: T[] = []
  const run = async () => {
    for await (const value of source) {
      values.push(value)
      await afterEach?.()
    }
    return values
  }
  const done = run()
  done.catch(() => {})
  return { values, done }
}
