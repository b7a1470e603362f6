// Runs a program through one client, on a fake clock.
import { FreshReadSession, KubeClient, type SessionOptions, mayHaveBeenApplied, wrapFetch } from '@freshread/client'
import { FakeClock } from '@freshread/core/testing'
import { createKubeServer } from '@freshread/mock-server'
import { delay } from '../../../packages/client/src/lib/clock.ts'
import { type Send, fetchSender } from '../../../packages/client/test/support/http-clients.ts'
import { runUntilSettled } from '../stalls/servers.ts'
import { SENDERS, type Wiring, axiosOf } from '../wiring/senders.ts'
import { Network } from './network.ts'
import { DEPLOYMENTS, LEASE, type Program, type Write } from './program.ts'
import { type Writer, objectOf, requestOf, writerOf } from './requests.ts'

/** Enough for a write's longest wait in its queue, and then for the server. */
const TIME_LIMIT_MS = 180_000

export const ADAPTERS: Readonly<Record<string, (wiring: Wiring) => Send>> = {
  ...SENDERS,
  'fetch with Request objects'({ baseURL, fetch, session }) {
    const wrapped = wrapFetch(fetch!, session!)
    // Keep each Request, because its signal stops following the caller's once it has been collected.
    const requests: Request[] = []
    return fetchSender(baseURL, (url, init) => {
      const request = new Request(url, init)
      requests.push(request)
      return wrapped(request)
    })
  },
}

export const WRITERS: Readonly<Record<string, (wiring: Wiring) => Writer>> = {
  ...ADAPTERS,
  KubeClient: ({ baseURL, fetch, session }) => writerOf(new KubeClient({ baseURL, fetch: fetch!, session: session! })),
  'KubeClient with axios': (wiring) => writerOf(new KubeClient({ axios: axiosOf(wiring), session: wiring.session! })),
}

export interface Call extends Write {
  readonly id: number
  readonly startedMs: number
  /** It is `Infinity` until the call ends. */
  endedMs: number
  status?: number
  failure?: { readonly message: string; readonly isInDoubt: boolean }
}

export interface History extends Pick<Network, 'sentMs' | 'applied'> {
  readonly program: Program
  readonly calls: readonly Call[]
}

export async function playWrites(writer: string, program: Program, options: SessionOptions = {}): Promise<History> {
  const { writes, maxConcurrentWrites } = program
  const clock = new FakeClock(0)
  const server = createKubeServer({ clock })
  await using _ = { [Symbol.asyncDispose]: () => server.close() }
  await server.load([...DEPLOYMENTS, LEASE].map((name) => objectOf(name, 1)))
  const { fetch, sentMs, applied } = new Network(clock, program, server.fetch)
  const limit = maxConcurrentWrites === undefined ? {} : { maxConcurrentWrites }
  const session = new FreshReadSession({ ...limit, ...options, clock, random: () => 0.5, warn() {} })
  const send = WRITERS[writer]!({ baseURL: 'http://kube.test', clock, fetch, session })
  const calls: Call[] = []

  const start = async (write: Write): Promise<void> => {
    const call: Call = { ...write, id: calls.length, startedMs: clock.now(), endedMs: Infinity }
    calls.push(call)
    const controller = new AbortController()
    const signal = write.abortAfterMs === undefined ? undefined : controller.signal
    if (signal) clock.setTimeout(() => controller.abort(), write.abortAfterMs!)
    try {
      call.status = (await send({ ...requestOf(write, call.id), signal })).status
    } catch (error) {
      call.failure = { message: String(error), isInDoubt: mayHaveBeenApplied(error) }
    }
    call.endedMs = clock.now()
  }
  const run = async (): Promise<void> => {
    const started: Promise<void>[] = []
    for (const write of writes) {
      if (write.pauseMs > 0) await delay(clock, write.pauseMs)
      started.push(start(write))
    }
    await Promise.race([Promise.all(started), delay(clock, TIME_LIMIT_MS)])
  }
  await runUntilSettled(clock, run())
  return { program, calls, sentMs, applied }
}
