import { type CallLimits, type FreshReadSession, type ResourceClient, isNotFound } from '@freshread/client'
import type { Cluster } from './cluster.ts'
import type { CacheUse, Journal, Operation, Read } from './journal.ts'
import type { Model } from './model.ts'
import { EVERYTHING, type Part, type Subject, describePart, keyOf, keysIn } from './objects.ts'
import type { Replica } from './replica.ts'
import type { ReadStep, WriteStep } from './script.ts'
import { outcomeOf, send } from './writes.ts'

/** An interrupted call is given up after this long. */
export const INTERRUPT_MS = 25

export interface Context {
  readonly cluster: Cluster
  readonly journal: Journal
  readonly model: Model
}

/** One session, whose calls go into the journal. */
export class Caller {
  /** Every finished call that later reads must reflect. It is replaced, so that a read can keep the current value. */
  known: readonly Operation[] = []
  /** The finished calls of this session, without those that came in a token. */
  readonly calls: Operation[] = []
  /** Whether its session came from a forged token. */
  isForged = false
  readonly #name: string
  readonly #process: string
  readonly #resource: ResourceClient<Subject>
  readonly #context: Context

  constructor(name: string, process: string, resource: ResourceClient<Subject>, context: Context) {
    this.#name = name
    this.#process = process
    this.#resource = resource
    this.#context = context
  }

  get session(): FreshReadSession {
    return this.#resource.client.session
  }

  /** The calls that `waitForSession()` covers. */
  get written(): Operation[] {
    return this.known.filter((each) => each.kind === 'write' && each.outcome !== 'refused')
  }

  /** @param onFailure runs in the same task in which the caller sees the error */
  async write(step: WriteStep, onFailure?: () => Promise<void>): Promise<void> {
    const { journal, model } = this.#context
    const { how, target, selected } = step
    const keys = how === 'delete collection' ? keysIn(target) : [keyOf(target)]
    const end = journal.begin(this.#process, `${this.#name}: ${how} ${keyOf(target)} (${selected ? 'web' : 'db'})`)
    const common = { kind: 'write', how, keys, revisionBefore: model.revision } as const
    let results: Subject[]
    try {
      results = [await send(this.#resource.in(target.namespace), step, this.#limits(step))].flat()
    } catch (error) {
      const outcome = outcomeOf(error, step)
      this.#learn({ ...common, ...end(String(error)), outcome, results: [] })
      return onFailure?.()
    }
    this.#learn({ ...common, ...end(describeItems(results)), outcome: 'ok', results })
  }

  async readCached(step: ReadStep, part: Part, replica: Replica): Promise<void> {
    const isOwn = replica.caller === this
    const isGet = step.do === 'cached get'
    const namespace = part.namespace || step.target.namespace
    const options = { ...this.#limits(step), ...(!isOwn && { session: this.session }) }
    const token = this.isForged ? 'forged' : 'token'
    const guest = this.#process === replica.name ? token : 'other cache'
    const cache: CacheUse = { isGet, session: isOwn ? 'own' : guest, knownToReplica: replica.caller.known }
    const keys = isGet ? [keyOf({ ...step.target, namespace })] : keysIn(part)
    const description = `${step.do} ${isGet ? `${keys[0]} in ` : ''}${describePart(part)} of ${replica.name}`
    const read = async (): Promise<Subject[]> => {
      if (!isGet) return replica.view(part).list(options)
      const object = await replica.view(part).get(step.target.name, { ...options, namespace })
      return object ? [object] : []
    }
    await this.#read(description, { kind: 'cached', part, keys, cache }, read, replica.name)
  }

  async readLive({ do: verb, target }: ReadStep, part: Part): Promise<void> {
    if (verb === 'live list') {
      return this.#read(`${verb} ${describePart(part)}`, { kind: 'live', part, keys: keysIn(part) }, async () => {
        return (await this.#resource.in(part.namespace).list(part.options).all()).items
      })
    }
    await this.#read(
      `${verb} ${keyOf(target)}`,
      { kind: 'live', part: EVERYTHING, keys: [keyOf(target)] },
      async () => {
        try {
          return [await this.#resource.in(target.namespace).get(target.name, { resourceVersion: '0' })]
        } catch (error) {
          if (isNotFound(error)) return []
          throw error
        }
      },
    )
  }

  async #read(
    description: string,
    fields: Pick<Read, 'kind' | 'part' | 'keys' | 'cache'>,
    read: () => Promise<Subject[]>,
    process: string = this.#process,
  ): Promise<void> {
    const { journal } = this.#context
    const { known } = this
    const end = journal.begin(process, `${this.#name}: ${description}`)
    try {
      const items = await read()
      this.#learn({ ...fields, ...end(describeItems(items)), known, items })
    } catch (error) {
      journal.add({ ...fields, ...end(String(error)), known, items: undefined })
      throw error
    }
  }

  #learn(operation: Operation): void {
    this.#context.journal.add(operation)
    this.calls.push(operation)
    this.known = [...this.known, operation]
  }

  #limits({ interruption }: ReadStep | WriteStep): CallLimits {
    if (interruption !== 'abort') return interruption ? { timeoutMs: INTERRUPT_MS } : {}
    const controller = new AbortController()
    this.#context.cluster.clock.setTimeout(() => controller.abort(), INTERRUPT_MS)
    return { signal: controller.signal }
  }
}

export function describeItems(items: readonly Subject[]): string {
  // A cluster has ConfigMaps of its own there.
  const names = items
    .filter(({ metadata }) => metadata?.namespace !== 'kube-system')
    .map(({ metadata }) => (metadata?.name ? `${keyOf(metadata)}@${metadata.resourceVersion}` : 'ok'))
  return names.join(', ') || 'nothing'
}
