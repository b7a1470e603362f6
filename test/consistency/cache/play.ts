import { sharedState } from '../../../packages/client/src/lib/shared-state.ts'
import { withFixedRandom } from '../sessions/fixed-random.ts'
import { BASE, Network } from '../sessions/network.ts'
import { RunLog } from '../sessions/run-log.ts'
import { type Caller, type Ticket, INTERRUPT_MS, describeItems } from './caller.ts'
import { type Cluster, mockCluster } from './cluster.ts'
import { type CostRule, checkCosts } from './costs.ts'
import { forge } from './forgeries.ts'
import { checkResults, checkWakeUps } from './guarantees.ts'
import { Journal } from './journal.ts'
import { Meter, type MeteredRequest } from './meter.ts'
import { Model } from './model.ts'
import {
  EVERYTHING,
  type Subset,
  SELECTIONS,
  TENANTS,
  MULTI_NAMESPACE_SELECTIONS,
  describeSubset,
  isMultiNamespace,
  keyOf,
  keysIn,
  namespaceKeyOf,
} from './objects.ts'
import { checkPins, isUser } from './pins.ts'
import { Replica, type ReplicaContext } from './replica.ts'
import type { CacheScript } from './script.ts'
import type { CallerName, ReadStep, Step, WriteStep } from './step.ts'
import { checkWaitLimit, checkWaits } from './waits.ts'
import { succeeding } from './writes.ts'

/** Once the faults have ended, every call must finish and every view must converge within this time. */
const RECOVERY_MS = 120_000
/** How long controllers get to reconcile the last changes. */
const RECONCILE_MS = 3000
const NO_TICKET: Ticket = { token: '', known: [] }

export interface Outcome {
  readonly log: RunLog
  /** The requests that the caches sent after their initial load. */
  readonly requests: readonly MeteredRequest[]
  readonly breaches: readonly (readonly [CostRule, MeteredRequest])[]
}

/** Runs a history of a service with two replicas, and checks it. The default cluster is two mock servers. */
export function playCache(script: CacheScript, open?: () => Promise<Cluster>): Promise<Outcome> {
  // Sessions keep the fields that any informer of the process has selected. A seed's history must not depend on those of
  // earlier tests or histories.
  sharedState('selectedFields', () => new Map<string, Set<string>>()).clear()
  return withFixedRandom(async () => {
    await using cluster = await (open?.() ?? mockCluster(script.resource, script))
    await using run = new Run(script, cluster)
    await run.play()
    return run.judge()
  })
}

class Run implements AsyncDisposable {
  readonly #log: RunLog
  readonly #script: CacheScript
  readonly #cluster: Cluster
  readonly #stopped = new AbortController()
  readonly #network: Network
  readonly #meter: Meter
  readonly #journal: Journal
  readonly #model: Model
  /** The service's two replicas. The second runs the controllers. */
  readonly #replicas: readonly [Replica, Replica]
  readonly #context: ReplicaContext
  readonly #subsets: readonly Subset[]
  /** Each user's current token. As with a cookie, the response that arrives last replaces it. */
  readonly #tickets = new Map<CallerName, Ticket>()
  /** The descriptions of the calls that have not finished. */
  readonly #unfinished = new Set<{ readonly line: number; readonly description: string }>()
  readonly #keysBeingWritten = new Set<string>()
  #loadingRequests = 0
  #newReplicas = 0

  constructor(script: CacheScript, cluster: Cluster) {
    const { clock, history, servers } = cluster
    this.#script = script
    this.#cluster = cluster
    this.#subsets = [
      ...script.multiNamespaceSelections.map((index) => MULTI_NAMESPACE_SELECTIONS[index]!(script.resource)),
      ...script.selections.map((index) => SELECTIONS[index]!(script.resource)),
    ]
    this.#log = new RunLog(clock)
    const selections = this.#subsets.map(describeSubset)
    this.#log.append(JSON.stringify({ ...script, steps: undefined, multiNamespaceSelections: undefined, selections }))
    this.#network = new Network(clock, history, servers, history, this.#log)
    this.#meter = new Meter(clock)
    this.#model = new Model(history, script.resource, cluster.hasFakeTime)
    this.#journal = new Journal(this.#log, this.#meter, this.#model)
    const { fetch } = this.#network
    this.#context = { script, cluster, fetch, meter: this.#meter, journal: this.#journal, model: this.#model }
    this.#replicas = [new Replica('service 0', this.#context), new Replica('service 1', this.#context)]
  }

  async play(): Promise<void> {
    await this.#load()
    for (const step of this.#script.steps) await this.#step(step)
    this.#network.deliveries.length = 0
    // The calls must finish while the lag lasts.
    if (this.#script.steadyLagMs) await this.#finishCalls()
    for (const server of [0, 1]) {
      await this.#cluster.inject({ do: 'thaw', server })
      await this.#cluster.inject({ do: 'lag', server, ms: 0 })
      await this.#cluster.inject({ do: 'lag namespaces', server, ms: 0 })
    }
    // Wait for the events that were delayed before the lag was removed.
    if (this.#script.steadyLagMs) await this.#cluster.pass(this.#script.steadyLagMs)
    await this.#finishCalls()
    // Subscribe, because a view loads a newly matching namespace only for a read or a subscriber.
    for (const replica of this.#replicas) {
      for (const subset of this.#subsets) if (subset.members) replica.view(subset).subscribe(() => {})
    }
    await this.#until(() => this.#differences().length === 0)
    await this.#cluster.pass(RECONCILE_MS)
    await this.#until(() => this.#differences().length === 0)
  }

  judge(): Outcome {
    const [log, journal, script] = [this.#log, this.#journal, this.#script]
    const sent = this.#meter.requests.slice(this.#loadingRequests).filter(({ kind }) => kind !== 'other')
    const requests = sent.filter(({ sender }) => !isUser(sender))
    if (script.profile !== 'faults') checkPins(journal, sent, log)
    checkResults(journal, this.#model, log)
    checkWakeUps(journal, this.#subsets[0]!, this.#replicas[1].caller.calls, this.#model, log)
    for (const difference of this.#differences()) log.fail('guarantee 6', log.lines.length, difference)
    const [first, second] = this.#replicas
    // Only the second replica's cache has a controller, so the first replica's cache never calls waitForSession().
    const awaitedBySender = {
      [first.name]: [],
      [second.name]: second.caller.calls,
      [first.informersName]: first.caller.calls,
      [second.informersName]: second.caller.calls,
    }
    const run = { script, journal, log, model: this.#model, subsets: this.#subsets, allRequests: requests }
    const costs = Object.entries(awaitedBySender).map(([sender, awaited]) =>
      checkCosts({ ...run, sender, awaited, requests: requests.filter((each) => each.sender === sender) }),
    )
    if (this.#cluster.hasFakeTime) {
      const excused = costs.flatMap((each) => each.excused)
      const loads = costs.flatMap((each) => each.loads)
      checkWaitLimit(script, journal, requests, log)
      if (['calm', 'forged'].includes(script.profile))
        checkWaits({ ...run, excused, loads, replicas: [first.name, second.name] })
    }
    const breaches = costs.flatMap((each) => each.breaches)
    return { log, requests: requests.filter(({ sender }) => sender in awaitedBySender), breaches }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#stopped.abort()
    for (const replica of this.#replicas) await replica.close()
  }

  async #load(): Promise<void> {
    const { signal } = this.#stopped
    const { steps } = this.#script
    const [first, second] = this.#replicas
    const informed = this.#subsets.find((subset) => !isMultiNamespace(subset))!
    for (const subset of this.#subsets) {
      this.#start('load', () =>
        Promise.all([
          first.view(subset).list(),
          second.view(subset).list(),
          isMultiNamespace(subset) || first.startInformer(subset, signal),
        ]),
      )
    }
    this.#start('load', () => second.startInformer(informed, signal))
    await this.#finishCalls()
    const writes = steps.filter((step) => step.do === 'write').slice(0, steps.length / 20)
    const writeNext = async (): Promise<void> => {
      const step = writes.pop()
      if (step) await this.#write({ ...step, interruption: undefined }, second.caller, second)
    }
    void second.runWritingController(informed, writeNext, signal)
    void second.runWatchingController(this.#subsets[0]!, signal)
    await this.#cluster.pass(200)
    this.#loadingRequests = this.#meter.requests.length
  }

  async #step(step: Step): Promise<void> {
    if (step.do === 'wait') return this.#cluster.pass(step.ms)
    if (step.do === 'next request') return void this.#network.deliveries.push(step.delivery)
    if (step.do === 'new visitor') return void this.#tickets.delete('visitor')
    if (step.do === 'new cache') return this.#replaceCache()
    if (step.do === 'create secret') return this.#createSecret()
    if ('server' in step) {
      this.#log.counts.faults++
      this.#log.append(`API server ${step.server + 1}: ${step.do} ${'ms' in step ? `${step.ms} ms` : ''}`)
      this.#start(step.do, () => this.#cluster.inject(step))
    } else if (step.do === 'import token') this.#importToken(step.replica)
    else {
      const copies = step.do === 'write' ? 1 : step.copies
      // No cache reaches a forged version, so with `fallback: 'error'` a live read fails with the 504.
      const isRefused = 'forgery' in step && step.do.startsWith('live') && this.#script.options.fallback === 'error'
      const mayFail = step.interruption !== undefined || isRefused
      for (let copy = 0; copy < copies; copy++) this.#start(step.do, () => this.#call(step), mayFail)
    }
    await this.#cluster.pass(0)
  }

  #replaceCache(): void {
    const [replica] = this.#replicas
    this.#log.append(`${replica.name}: starts a new cache`)
    replica.startCache()
    for (const subset of this.#subsets) this.#start('load', () => replica.view(subset).list())
  }

  async #createSecret(): Promise<void> {
    const body = JSON.stringify({ metadata: { name: `other-${await this.#cluster.currentRevision()}` } })
    const init = { method: 'POST', headers: { 'content-type': 'application/json' }, body }
    const response = await this.#cluster.servers[0]!.fetch(
      new Request(`${BASE}/api/v1/namespaces/default/secrets`, init),
    )
    const text = await response.text()
    if (!response.ok) throw new Error(`Cannot create a Secret: ${response.status} ${text}`)
  }

  #importToken(index: number): void {
    const { caller, name } = this.#replicas[index]!
    const other = this.#replicas[1 - index]!.caller
    this.#log.append(`${name}: imports the token of the other replica`)
    caller.session.fromToken(other.session.toToken())
    caller.known = [...new Set([...caller.known, ...other.known])]
  }

  async #call(step: ReadStep | WriteStep): Promise<void> {
    if (!('onNewReplica' in step)) return this.#callOn(this.#replicas[step.replica]!, step)
    const replica = new Replica(`new service ${++this.#newReplicas}`, this.#context)
    try {
      await this.#callOn(replica, step)
    } finally {
      await replica.close()
    }
  }

  /** Runs a step with the session of a replica, or as a user's request to a replica. */
  async #callOn(replica: Replica, step: ReadStep | WriteStep): Promise<void> {
    const perform = (caller: Caller): Promise<void> =>
      step.do === 'write' ? this.#write(step, caller, replica) : this.#read(step, caller, replica)
    const owner = this.#replicas.find(({ name }) => name === step.caller)
    if (owner) return perform(owner.caller)
    if ('forgery' in step) {
      const { forgery } = step
      const ticket = { token: forge(forgery, this.#script.resource), known: [], forgery }
      return void (await replica.serve('forger', ticket, perform))
    }
    const next = await replica.serve(step.caller, this.#tickets.get(step.caller) ?? NO_TICKET, perform)
    if (step.caller !== 'outsider' && !('keepsToken' in step)) this.#tickets.set(step.caller, next)
  }

  async #write(step: WriteStep, caller: Caller, replica: Replica): Promise<void> {
    const key = keyOf(step.target)
    if (!step.mustSucceed) return caller.write(step)
    if (this.#keysBeingWritten.has(key)) return
    if (TENANTS.includes(step.target.namespace) && !this.#model.exists(namespaceKeyOf(key))) return
    const readBack = (): Promise<void> =>
      this.#read({ ...step, do: 'cached get', selection: 0, copies: 1, interruption: undefined }, caller, replica)
    if (step.interruption) this.#network.deliveries.unshift({ responseDelayMs: 4 * INTERRUPT_MS })
    this.#keysBeingWritten.add(key)
    try {
      await caller.write(succeeding(step, this.#model.exists(key)), step.interruption && readBack)
    } finally {
      this.#keysBeingWritten.delete(key)
    }
  }

  async #read(step: ReadStep, caller: Caller, replica: Replica): Promise<void> {
    const subset = this.#subsets[step.selection % this.#subsets.length]!
    if (step.do === 'wait for session') return replica.waitForSession(subset)
    return step.do.startsWith('live') ? caller.readLive(step, subset) : caller.readCached(step, subset, replica)
  }

  #start(description: string, run: () => Promise<unknown>, mayFail = false): void {
    const call = { line: this.#log.lines.length + 1, description }
    this.#unfinished.add(call)
    void run()
      .catch((error: unknown) => {
        if (mayFail || (this.#script.profile === 'faults' && !this.#script.steadyLagMs)) return
        this.#log.fail('availability', this.#log.lines.length, `${description}: ${String(error)}`, call.line)
      })
      .finally(() => this.#unfinished.delete(call))
  }

  async #finishCalls(): Promise<void> {
    await this.#until(() => this.#unfinished.size === 0)
    for (const { line, description } of this.#unfinished) {
      this.#log.fail('availability', line, `${description} never finished`)
    }
  }

  async #until(isDone: () => boolean): Promise<void> {
    for (let ms = 0; !isDone() && ms < RECOVERY_MS; ms += 500) {
      if (this.#script.steadyLagMs) await this.#createSecret()
      await this.#cluster.pass(500)
    }
  }

  /** Guarantee 6: describes each view and informer that differs from the storage. */
  #differences(): string[] {
    return this.#replicas
      .flatMap((replica) => replica.stores(this.#subsets))
      .flatMap(([description, subset, items]) => {
        const versions = new Map(items.map(({ metadata }) => [keyOf(metadata), Number(metadata?.resourceVersion)]))
        const expected = (key: string): number | undefined =>
          this.#model.isMemberSince(subset, key, Infinity) ? this.#model.versionIn(subset, key) : undefined
        const wrong = keysIn(EVERYTHING).filter((key) => versions.get(key) !== expected(key))
        return wrong.map((key) => `${description} never converged on ${key}; it holds ${describeItems(items)}`)
      })
  }
}
