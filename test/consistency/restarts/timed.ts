// Checks the guarantees during an outage that depend on time. It uses a fake clock, and therefore no sockets.
import { type Clock, FreshReadSession, KubeClient, type SessionOptions } from '@freshread/client'
import { FakeClock } from '@freshread/core/testing'
import { createKubeServer } from '@freshread/mock-server'
import { CoreV1Api, ServerConfiguration, createConfiguration } from '@kubernetes/client-node'
import * as fc from 'fast-check'
import { delay } from '../../../packages/client/src/lib/clock.ts'
import { sample } from '../../support/sample.ts'
import { runUntilSettled } from '../stalls/servers.ts'
import { SENDERS, type Wiring, axiosOf, httpLibraryOf } from '../wiring/senders.ts'
import { type Client, type ConfigMap, STACKS, over, overCoreApi, overKubeClient, pathOf } from './clients.ts'
import { Gateway, type Interruption, SYMPTOMS, type SentRequest } from './gateway.ts'
import { type CallResult, OPERATIONS, type Operation, call, counterFor, violationsOf } from './workload.ts'

const BASE_URL = 'http://kube.test'
/** The default of `waitForServerMs`. */
const WAIT_MS = 60_000
/** A request without a response for this long is a sign of an interruption. */
const SILENCE_MS = 1000
const SHORT_MS = [400, 5000]
/** Outage durations just below and well above {@link WAIT_MS}. */
const LONG_MS = [58_000, 70_000]
const LATENCIES_MS = [10, 120, 600]

/** The `STACKS` that need neither sockets nor real timers. */
export const TIMED_STACKS: Readonly<Record<string, (wiring: Wiring) => Client>> = {
  KubeClient: (wiring) => over(SENDERS.KubeClient(wiring)),
  'KubeClient with axios': (wiring) =>
    overKubeClient(new KubeClient({ axios: axiosOf(wiring), session: wiring.session! })),
  fetch: (wiring) => over(SENDERS.fetch(wiring)),
  axios: (wiring) => over(SENDERS.axios(wiring)),
  'client-node'(wiring) {
    const baseServer = new ServerConfiguration(wiring.baseURL, {})
    return overCoreApi(new CoreV1Api(createConfiguration({ baseServer, httpApi: httpLibraryOf(wiring) })))
  },
  undici: (wiring) => over(SENDERS.undici(wiring)),
}

/** Calls start at most a second apart, so the session can notice a silent gateway within two seconds. */
const step = fc.record({ operation: fc.constantFrom(...OPERATIONS), pauseMs: fc.integer({ min: 0, max: 900 }) })
const steps = (length: number) => fc.array(step, { minLength: length, maxLength: length })
const workloads = fc.record({
  healthy: steps(3),
  /** The calls that start from just before the interruption. */
  early: steps(10),
  /** The calls that start from one second before the interruption ends. */
  late: steps(5),
  isWriteOnly: fc.boolean(),
  latencyMs: fc.constantFrom(...LATENCIES_MS),
  random: fc.constantFrom(0, 0.5, 0.999),
})
type Workload = typeof workloads extends fc.Arbitrary<infer T> ? T : never

interface Scenario extends Workload, Pick<Interruption, 'symptom' | 'isForwarded'> {
  readonly downMs: number
}

interface Mode {
  readonly options?: SessionOptions
  readonly durationsMs?: readonly number[]
}

interface TimedResult extends CallResult {
  readonly startedAt: number
}

/** Runs a program through each kind and length of interruption, and returns the violations. */
export async function playTimed(name: string, seed: number, mode: Mode = {}): Promise<string[]> {
  const { options, durationsMs } = mode
  const cases = SYMPTOMS.flatMap((symptom) =>
    [false, true].flatMap((isForwarded, index) =>
      (durationsMs ?? [...SHORT_MS, LONG_MS[(seed + index) % 2]!]).map((downMs) => ({ symptom, isForwarded, downMs })),
    ),
  )
  const violations: string[] = []
  for (const [index, workload] of sample(workloads, { seed, numRuns: cases.length, unbiased: true }).entries()) {
    const scenario = { ...cases[index]!, ...workload }
    const clock = new FakeClock(0)
    const found = await runUntilSettled(clock, playScenario(name, scenario, { ...options, clock }))
    const title = `${scenario.symptom} ${scenario.isForwarded ? 'after' : 'before'} forwarding for ${scenario.downMs} ms`
    violations.push(...found.map((violation) => `${violation} (${title})`))
  }
  return violations
}

async function playScenario(
  name: string,
  scenario: Scenario,
  options: SessionOptions & { readonly clock: Clock },
): Promise<string[]> {
  const { clock } = options
  const { symptom, isForwarded, downMs, latencyMs } = scenario
  const kube = createKubeServer({ clock })
  await using _ = { [Symbol.asyncDispose]: () => kube.close() }
  const gateway = new Gateway(clock, kube, latencyMs)
  const session = new FreshReadSession({ ...options, random: () => scenario.random, warn() {} })
  const client = TIMED_STACKS[name]!({ baseURL: BASE_URL, fetch: gateway.fetch, clock, session })
  const results: TimedResult[] = []

  const run = async (stage: 'healthy' | 'early' | 'late', prefix: string = stage): Promise<Operation[]> => {
    const idAt = (index: number): string => `${prefix}-${index}`
    await kube.load(
      scenario[stage].map((_step, index) => ({ apiVersion: 'v1', kind: 'ConfigMap', ...counterFor(idAt(index)) })),
    )
    const calls: Promise<TimedResult>[] = []
    for (const [index, { operation, pauseMs }] of scenario[stage].entries()) {
      const startedAt = clock.now()
      const result = call(client, scenario.isWriteOnly ? 'create' : operation, idAt(index))
      calls.push(result.then((each) => ({ ...each, startedAt })))
      await delay(clock, pauseMs)
    }
    const finished = await Promise.all(calls)
    results.push(...finished)
    return finished.map(({ operation }) => operation)
  }
  const runHealthy = async (prefix: string): Promise<string[]> => {
    const before = gateway.requests.length
    const operations = await run('healthy', prefix)
    const needed = operations.length + operations.filter((operation) => operation === 'increment').length
    const sent = gateway.requests.length - before
    return sent > needed ? [`a healthy server got an extra request: ${sent} instead of ${needed} ${prefix} it`] : []
  }

  const violations = await runHealthy('before')
  const from = clock.now() + 300
  const interruption = (gateway.interruption = { symptom, isForwarded, from, until: from + downMs })
  await Promise.all([run('early'), delay(clock, Math.max(0, 300 + downMs - 1000)).then(() => run('late'))])
  // Let a few calls succeed before checking for extra requests. Until a request succeeds, the session still probes.
  await delay(clock, Math.max(0, interruption.until - clock.now()) + latencyMs)
  await run('healthy', 'recovery')
  violations.push(...(await runHealthy('after')))

  const { items } = (await (await kube.fetch(pathOf())).json()) as { items: ConfigMap[] }
  const record = { interruption, latencyMs, requests: gateway.requests, stored: items }
  return [...violations, ...results.flatMap((result) => judge(name, result, record))]
}

interface History {
  readonly interruption: Interruption
  readonly latencyMs: number
  readonly requests: readonly SentRequest[]
  readonly stored: readonly ConfigMap[]
}

function judge(name: string, result: TimedResult, { interruption, latencyMs, requests, stored }: History): string[] {
  const { id, operation, startedAt } = result
  const { symptom, from, until } = interruption
  const firstSentAt = requests.find(({ isInterrupted }) => isInterrupted)?.sentAt ?? Infinity
  const knownAt = Math.min(firstSentAt + (symptom === '502' ? latencyMs : SILENCE_MS), from + 2 * SILENCE_MS)
  const writes = requests.filter(({ writer }) => writer === id)
  const lost = writes.filter(({ isInterrupted }) => isInterrupted)
  const isIdempotent = operation === 'idempotent update' && STACKS[name]!.hasOptions
  const mayRunOutOfTime = until - from > WAIT_MS && until - startedAt > WAIT_MS
  // A call does not wait for an outage that is older than its wait. `mixed-faults` checks how soon it fails.
  const mayFailAtOnce = startedAt < until && startedAt - firstSentAt >= WAIT_MS
  const mayFail = mayRunOutOfTime || mayFailAtOnce || (!isIdempotent && lost.length > 0)
  const broken = {
    'a write was sent into a known interruption': lost.some((write) => write.sentAt > knownAt),
    // Count the requests, because a repeated update leaves no trace in the stored objects.
    'a write was sent twice': writes.length > 1 && !isIdempotent,
  }
  return [
    ...violationsOf(result, stored, mayFail, writes.length === 0),
    ...Object.entries(broken).flatMap(([rule, isBroken]) => (isBroken ? `${rule}: ${operation} ${id}` : [])),
  ]
}
