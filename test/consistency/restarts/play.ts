// Runs one client through outages. It uses real sockets, because only a socket error proves that a write was not sent.
import { setImmediate as nextTurn } from 'node:timers/promises'
import { FreshReadSession } from '@freshread/client'
import { FakeClock } from '@freshread/core/testing'
import * as fc from 'fast-check'
import { delay } from '../../../packages/client/src/lib/clock.ts'
import { sample } from '../../support/sample.ts'
import { type ConfigMap, STACKS, pathOf } from './clients.ts'
import { FailingServer, GATEWAY_PHASES, PHASES, type Phase, isGateway } from './failing-server.ts'
import { TIMED_STACKS, playTimed } from './timed.ts'
import { type CallResult, OPERATIONS, type Operation, call, counterFor, violationsOf } from './workload.ts'

/** The turns of the event loop in which a client notices that the server has closed a loopback connection. */
const CLOSE_TURNS = 3
/** The time that passes in each turn of the event loop, at most. */
const TICK_MS = 100

const METHODS = { read: 'GET', create: 'POST', increment: 'PUT', 'idempotent update': 'PUT' }
const operations = fc.array(fc.constantFrom(...OPERATIONS), { maxLength: 3 })
const outages = fc.record({
  /** The calls that start together with the call that triggers the outage. */
  alongside: operations,
  /** The calls that start while the server is down. */
  during: operations,
  downMs: fc.constantFrom(0, 1000, 6000),
  /** Every call is aborted before the server is back. */
  isAborted: fc.constantFrom(false, false, true),
})

/** Returns the violations of one program. */
export async function play(name: string, seed: number): Promise<string[]> {
  const violations = await playOverSockets(name, seed)
  return name in TIMED_STACKS ? [...violations, ...(await playTimed(name, seed))] : violations
}

/** Interrupts each operation at each phase. */
export async function playOverSockets(
  name: string,
  seed: number,
  phases: readonly Phase[] = [...PHASES, ...GATEWAY_PHASES],
): Promise<string[]> {
  const stack = STACKS[name]!
  // On odd seeds, turn `waitForServerMs` off for a library that has its own retries, to test those retries alone.
  const waits = !stack.hasOwnRetries || seed % 2 === 0
  await using server = new FailingServer()
  await server.listen()
  using clock = startClock()
  const session = new FreshReadSession({ clock, waitForServerMs: waits ? Infinity : 0, warn() {} })
  const client = stack.create({ url: server.url, token: 'admin' }, session)
  const cases = phases.flatMap((phase) => OPERATIONS.map((first) => ({ phase, first })))
  const results: [CallResult, mayFail: boolean, isUnsent: boolean][] = []
  const violations: string[] = []

  for (const [index, outage] of sample(outages, { seed, numRuns: cases.length }).entries()) {
    const { phase, first } = cases[index]!
    const early = [first, ...outage.alongside]
    const mustHold = waits && isGateway(phase)
    const extra: Operation[] = mustHold ? ['read', 'create'] : []
    const ids = [...early, ...extra, ...outage.during].map(
      (_, each) => `${phase.replaceAll(' ', '-')}-${index}-${each}`,
    )
    await server.kube.load(ids.map((id) => ({ apiVersion: 'v1', kind: 'ConfigMap', ...counterFor(id) })))
    const controllers: AbortController[] = []
    const start = async (operation: Operation, isInFlight: boolean): Promise<void> => {
      const controller = new AbortController()
      const result = await call(client, operation, ids[controllers.push(controller) - 1]!, controller.signal)
      const isRepeatable = operation === 'read' || (operation === 'idempotent update' && stack.hasOptions)
      // Without `waitForServerMs`, each library decides whether it retries a create.
      const isRetried = waits || operation !== 'create'
      // A write that gets a 502 may have been applied, so the client cannot retry it unless it is idempotent. An
      // increment never gets that far: it starts with a GET, which is retried until the outage is over.
      const isSafe = !isGateway(phase) || mustHold || isRepeatable || operation === 'increment'
      const isCovered = isInFlight ? isRepeatable && phase !== '303' : isRetried && isSafe
      const isUnsent = mustHold && !isInFlight && outage.isAborted && !(stack.hidesBodies && operation === 'create')
      results.push([result, outage.isAborted || !isCovered, isUnsent])
    }
    const down = server.failAt(METHODS[first], phase)
    const calls = early.map((operation) => start(operation, true))
    await down
    // Let the client see that its spare connections have closed. A write that was sent on one would be in doubt.
    for (let turn = 0; turn < CLOSE_TURNS; turn++) await nextTurn()
    if (mustHold) {
      // Send a read first, so that its 502 shows the session that the server is down. The session must then hold the
      // create back, and probe the server through the same HTTP client.
      calls.push(start('read', false))
      await Promise.race([nextBadGateway(session), calls.at(-1)])
      calls.push(start('create', false))
      await Promise.race([server.nextProbe(), calls.at(-1)])
    }
    calls.push(...outage.during.map((operation) => start(operation, false)))
    await delay(clock, outage.downMs)
    const sent = mustHold ? ids.slice(early.length).filter((id) => server.writers.has(id)) : []
    violations.push(...sent.map((id) => `a write was sent into a known interruption: ${id}`))
    if (outage.isAborted) for (const controller of controllers) controller.abort()
    await server.listen()
    await Promise.all(calls)
  }
  const { items } = (await (await server.kube.fetch(pathOf())).json()) as { items: ConfigMap[] }
  if (server.credentials.size > 1) violations.push('a request lacked the credentials of the others')
  return [
    ...violations,
    ...results.flatMap(([result, mayFail, isUnsent]) => violationsOf(result, items, mayFail, isUnsent)),
  ]
}

/** An accelerated clock. It stands still while the process waits for a CPU, so a busy machine causes no timeout. */
function startClock(): FakeClock & Disposable {
  const clock = new FakeClock()
  const ticker = setInterval(() => void clock.step(TICK_MS), 1)
  return Object.assign(clock, { [Symbol.dispose]: () => clearInterval(ticker) })
}

function nextBadGateway(session: FreshReadSession): Promise<void> {
  return new Promise((resolve) => {
    session.on('response', function onResponse({ status }) {
      if (status !== 502) return
      session.off('response', onResponse)
      // Resolve in the next turn, because the session records the failure just after this event.
      setImmediate(resolve)
    })
  })
}
