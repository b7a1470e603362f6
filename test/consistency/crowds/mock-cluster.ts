// A mock server in another thread, so that this thread's CPU time and heap belong to the client. The two threads share
// a fake time, which advances only when both are idle.
import { once } from 'node:events'
import { Worker } from 'node:worker_threads'
import { onAbort } from '../../../packages/client/src/lib/signal.ts'
import { type Cluster, untilIdle } from './cluster.ts'
import type { Commands, ResponseHead, Step, StepResult, ToClient, ToServer } from './messages.ts'
import { TickClock } from './tick-clock.ts'

/** A run that needs more fake time than this has a caller that waits forever. */
const MAX_RUN_MS = 1_800_000

/** The client's CPU time, in milliseconds. */
export interface CpuUsage {
  totalMs: number
  /** The most in one tick, for which a real event loop would be blocked. */
  longestMs: number
}

function threadCpuMs(): number {
  // Linux updates a running thread's figure only every few milliseconds, or when the process's figure is read.
  process.cpuUsage()
  const { user, system } = process.threadCpuUsage()
  return (user + system) / 1000
}

export class MockCluster implements Cluster {
  readonly clock: TickClock = new TickClock()
  readonly connection: Cluster['connection'] = {
    baseURL: 'http://kube.test',
    fetch: (url, init) => this.#fetch(String(url), init ?? {}),
  }
  readonly #worker = new Worker(new URL('mock-thread.ts', import.meta.url))
  readonly #outbox: ToServer[] = []
  readonly #receivers = new Map<number, (message: ToClient) => void>()
  #lastId = 0
  #serverNextAt = Infinity
  #cpu: CpuUsage = { totalMs: 0, longestMs: 0 }
  #tickStartMs = 0
  #realWork: Promise<unknown> | undefined

  call<Name extends keyof Commands>(
    name: Name,
    ...args: Parameters<Commands[Name]>
  ): Promise<Awaited<ReturnType<Commands[Name]>>> {
    return new Promise((resolve, reject) => {
      const id = ++this.#lastId
      this.#outbox.push({ id, type: 'command', name, args })
      this.#receivers.set(id, (message) => {
        this.#receivers.delete(id)
        if (message.type === 'result') resolve(message.value as never)
        if (message.type === 'error') reject(new Error(message.message))
      })
    })
  }

  freeze(): Promise<void> {
    return this.call('control', 'freeze')
  }

  lag(ms: number): Promise<void> {
    return this.call('control', 'lag', ms)
  }

  etcdLists(): Promise<readonly number[]> {
    return this.call('etcdLists')
  }

  /** Starts a new count of CPU time, and returns it. It grows at the end of each tick. */
  countCpu(): CpuUsage {
    this.#tickStartMs = threadCpuMs()
    return (this.#cpu = { totalMs: 0, longestMs: 0 })
  }

  /** Runs a measurement whose own CPU time must not count. */
  uncounted<T>(work: () => T): T {
    const startMs = threadCpuMs()
    const result = work()
    this.#tickStartMs += threadCpuMs() - startMs
    return result
  }

  /** Stops the fake time until `work` has settled, because it uses real sockets. */
  inRealTime<T>(work: Promise<T>): Promise<T> {
    this.#realWork = work.catch(() => {})
    return work
  }

  /** Runs `work` against a new, empty server. */
  async run<T>(work: () => Promise<T>): Promise<T> {
    const endAt = this.clock.now() + MAX_RUN_MS
    const state = { isDone: false }
    const result = this.call('start').then(() => work().finally(() => this.call('stop')))
    void result.catch(() => {}).then(() => (state.isDone = true))
    while (!state.isDone) {
      const now = this.#outbox.length > 0 ? this.clock.now() : Math.min(this.clock.nextAt, this.#serverNextAt)
      if (now > endAt) throw new Error(`A caller is still waiting after ${MAX_RUN_MS / 60_000} minutes`)
      const messages = this.#outbox.length > 0 || now === this.#serverNextAt ? await this.#stepServer(now) : []
      if (messages.length > 0 || now === this.clock.nextAt) await this.#stepClient(now, messages)
      else this.clock.advanceTo(now)
    }
    return result
  }

  async close(): Promise<void> {
    await this.#worker.terminate()
  }

  async #stepServer(now: number): Promise<readonly ToClient[]> {
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- This is a thread's port.
    this.#worker.postMessage({ now, messages: this.#outbox.splice(0) } satisfies Step)
    const [{ nextAt, messages }] = (await once(this.#worker, 'message')) as [StepResult]
    this.#serverNextAt = nextAt
    return messages
  }

  async #stepClient(now: number, messages: readonly ToClient[]): Promise<void> {
    this.#tickStartMs = threadCpuMs()
    this.clock.advanceTo(now)
    for (const message of messages) setImmediate(() => this.#receivers.get(message.id)?.(message))
    await untilIdle(() => this.#outbox.length)
    if (this.#realWork) await this.#realWork.then(() => untilIdle(() => this.#outbox.length))
    this.#realWork = undefined
    const usedMs = threadCpuMs() - this.#tickStartMs
    this.#cpu.totalMs += usedMs
    this.#cpu.longestMs = Math.max(this.#cpu.longestMs, usedMs)
  }

  #fetch(url: string, { method = 'GET', headers, body = null, signal }: RequestInit): Promise<Response> {
    return new Promise((resolve, reject) => {
      signal?.throwIfAborted()
      const id = ++this.#lastId
      let stream: ReadableStreamDefaultController<Uint8Array> | undefined
      const end = (): void => {
        this.#receivers.delete(id)
        removeAbortListener()
      }
      const fail = (error: unknown): void => {
        end()
        stream?.error(error)
        reject(error as Error)
      }
      const cancel = (): void => {
        end()
        this.#outbox.push({ id, type: 'abort' })
      }
      // With one listener for each request, Node's cost on a shared signal would be quadratic.
      const removeAbortListener = onAbort(signal, () => {
        cancel()
        fail(signal!.reason)
      })
      this.#outbox.push({ id, type: 'request', url, init: { method, headers: [...new Headers(headers)], body } })
      this.#receivers.set(id, (message) => {
        if (message.type === 'error')
          return fail(
            new TypeError('fetch failed', { cause: Object.assign(new Error(message.message), { code: message.code }) }),
          )
        if (message.type === 'chunk') return stream!.enqueue(Buffer.from(message.chunk))
        if (message.type === 'end') {
          end()
          return stream!.close()
        }
        const { body: text, ...head } = message.value as ResponseHead
        if (text !== undefined) end()
        resolve(new Response(text ?? new ReadableStream({ start: (opened) => void (stream = opened), cancel }), head))
      })
    })
  }
}
