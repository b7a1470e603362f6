// Runs one client through outages over real sockets, because the proof that a write was not sent depends on them.
import { type Clock, FreshReadSession } from '@freshread/client'
import fc from 'fast-check'
import { delay } from '../../../packages/client/src/lib/clock.ts'
import { type ConfigMap, STACKS, pathOf } from './clients.ts'
import { FailingServer, PHASES } from './failing-server.ts'
import { type CallResult, OPERATIONS, type Operation, call, counterFor, violationsOf } from './workload.ts'

const SPEED = 100
/** Shortens the session's delays. No result depends on the time that a step takes. */
const clock: Clock = {
  now: () => performance.now() * SPEED,
  setTimeout: (callback, ms) => setTimeout(callback, ms / SPEED),
  clearTimeout: (handle) => clearTimeout(handle as number),
}

const METHODS = { read: 'GET', create: 'POST', increment: 'PUT', 'idempotent update': 'PUT' }
const operations = fc.array(fc.constantFrom(...OPERATIONS), { maxLength: 3 })
const outages = fc.record({
  /** These start together with the call that meets the outage. */
  alongside: operations,
  /** These start while the server is down. */
  during: operations,
  downMs: fc.constantFrom(0, 1000, 6000),
  /** Every call is aborted before the server is back. */
  isAborted: fc.constantFrom(false, false, true),
})

/** Interrupts each operation at each phase, and returns the violations. */
export async function play(name: string, seed: number): Promise<string[]> {
  const stack = STACKS[name]!
  // On odd seeds, a program with its own retries relies on those alone.
  const waits = !stack.hasOwnRetries || seed % 2 === 0
  await using server = new FailingServer()
  await server.listen()
  const session = new FreshReadSession({ clock, waitForServerMs: waits ? Infinity : 0, warn() {} })
  const client = stack.create({ url: server.url, token: 'admin' }, session)
  const cases = PHASES.flatMap((phase) => OPERATIONS.map((first) => ({ phase, first })))
  const results: [CallResult, mayFail: boolean][] = []

  for (const [index, outage] of fc.sample(outages, { seed, numRuns: cases.length }).entries()) {
    const { phase, first } = cases[index]!
    const early = [first, ...outage.alongside]
    const ids = [...early, ...outage.during].map((_, each) => `${phase.replace(' ', '-')}-${index}-${each}`)
    await server.kube.load(ids.map((id) => ({ apiVersion: 'v1', kind: 'ConfigMap', ...counterFor(id) })))
    const controllers: AbortController[] = []
    const start = async (operation: Operation, isInFlight: boolean): Promise<void> => {
      const controller = new AbortController()
      const result = await call(client, operation, ids[controllers.push(controller) - 1]!, controller.signal)
      const isRepeatable = operation === 'read' || (operation === 'idempotent update' && stack.hasOptions)
      // Without the option, each library decides whether it retries a create.
      const isCovered = isInFlight ? isRepeatable && phase !== '303' : waits || operation !== 'create'
      results.push([result, outage.isAborted || !isCovered])
    }
    const down = server.failAt(METHODS[first], phase)
    const calls = early.map((operation) => start(operation, true))
    await down
    calls.push(...outage.during.map((operation) => start(operation, false)))
    await delay(clock, outage.downMs)
    if (outage.isAborted) for (const controller of controllers) controller.abort()
    await server.listen()
    await Promise.all(calls)
  }
  const { items } = (await (await server.kube.fetch(pathOf())).json()) as { items: ConfigMap[] }
  return results.flatMap(([result, mayFail]) => violationsOf(result, items, mayFail))
}
