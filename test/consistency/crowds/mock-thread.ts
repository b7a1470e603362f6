// Runs the mock server in a worker thread, one step at a time. `mock-cluster.ts` is the other end.
import { parentPort } from 'node:worker_threads'
import { MemoryKV, type RangeOptions, type RangeResult } from '@freshread/core'
import { type KubeServer, createKubeServer } from '@freshread/mock-server'
import { type ServedKubeServer, serve } from '@freshread/mock-server/http'
import { untilIdle } from './cluster.ts'
import type { Commands, ResponseHead, Step, StepResult, ToClient, ToServer } from './messages.ts'
import { TickClock } from './tick-clock.ts'

const clock = new TickClock()
const outbox: ToClient[] = []
const requests = new Map<number, AbortController>()
/** The commands that wait for the operating system or a module, so that no time may pass. */
const slowCommands: Promise<void>[] = []
let storage: CountingKV
let server: KubeServer
let served: ServedKubeServer | undefined
let endOutage: (() => Promise<void>) | undefined

class CountingKV extends MemoryKV {
  readonly listTimes: number[] = []

  override range(options: RangeOptions): Promise<RangeResult> {
    if (options.start.startsWith('/registry/configmaps/') && !options.countOnly) this.listTimes.push(clock.now())
    return super.range(options)
  }
}

const commands: Commands = {
  async start() {
    storage = new CountingKV({ clock })
    server = createKubeServer({ clock, storage, journalLimit: 1 })
    await server.ready()
  },
  async stop() {
    await served?.close()
    served = endOutage = undefined
    await server.close()
    await storage.close()
  },
  load: async (objects) => void (await server.load(objects as never)),
  control: (name, ...args) => void Reflect.apply(server.control[name], undefined, args),
  outage: () => void (endOutage = server.control.outage()),
  async recover() {
    server.control.clearFaults()
    if ((await server.control.state()).frozen) server.control.thaw()
    await endOutage?.()
  },
  etcdLists: () => storage.listTimes,
  listen: async () => (served = await serve({ server, tls: true })).kubeconfig,
}

async function respond(id: number, url: string, init: RequestInit): Promise<void> {
  const aborted = new AbortController()
  requests.set(id, aborted)
  try {
    const response = await server.fetch(url, { ...init, signal: aborted.signal })
    const isWatch = response.ok && new URL(url).searchParams.has('watch')
    const body = isWatch ? undefined : await response.text()
    const value: ResponseHead = { status: response.status, headers: [...response.headers], body }
    outbox.push({ id, type: 'result', value })
    if (!isWatch) return
    for await (const chunk of response.body!.pipeThrough(new TextDecoderStream()))
      outbox.push({ id, type: 'chunk', chunk })
    outbox.push({ id, type: 'end' })
  } finally {
    requests.delete(id)
  }
}

async function handle(message: ToServer): Promise<void> {
  const { id } = message
  try {
    if (message.type === 'abort') return requests.get(id)?.abort()
    if (message.type === 'request') return await respond(id, message.url, message.init)
    outbox.push({ id, type: 'result', value: await Reflect.apply(commands[message.name], undefined, message.args) })
  } catch (error) {
    const { message: text, cause } = error as Error & { cause?: { code?: string } }
    outbox.push({ id, type: 'error', message: text, code: cause?.code })
  }
}

async function step({ now, messages }: Step): Promise<void> {
  clock.advanceTo(now)
  for (const message of messages) {
    const handled = handle(message)
    if (message.type === 'command' && ['listen', 'stop'].includes(message.name)) slowCommands.push(handled)
  }
  await Promise.all(slowCommands.splice(0))
  await untilIdle(() => outbox.length)
  // oxlint-disable-next-line unicorn/require-post-message-target-origin -- This is a thread's port.
  parentPort!.postMessage({ nextAt: clock.nextAt, messages: outbox.splice(0) } satisfies StepResult)
}

parentPort!.on('message', (message: Step) => void step(message))
