import { type CacheView, type CallLimits, type FreshReadSession, ResourceClient, isNotFound } from '@freshread/client'
import type { Cluster } from './cluster.ts'
import type { CacheUse, Journal, Operation, Read } from './journal.ts'
import type { Model } from './model.ts'
import {
  EVERYTHING,
  type Subset,
  type Subject,
  describeSubset,
  keyOf,
  keysIn,
  namespaceKeyOf,
  namespacesOf,
  withApp,
} from './objects.ts'
import type { Forgery, ReadStep, WriteStep } from './step.ts'
import { outcomeOf, send } from './writes.ts'

/** A session token. A read that uses the token must reflect every call in `known`. */
export interface Ticket {
  readonly token: string
  readonly known: readonly Operation[]
  readonly forgery?: Forgery
}

/** The part of a replica that a read from a view uses. */
interface CacheOwner {
  readonly name: string
  readonly caller: Caller
  view(subset: Subset): CacheView<Subject>
}

/** An interrupted call is aborted or times out after this long. */
export const INTERRUPT_MS = 25

export interface Context {
  readonly cluster: Cluster
  readonly journal: Journal
  readonly model: Model
}

/** Performs reads and writes with one session, and records them in the journal. */
export class Caller {
  /**
   * The finished calls that later reads must reflect. The array is never mutated, so a read can keep it as a snapshot.
   */
  known: readonly Operation[] = []
  /** The finished calls that this session made itself. Calls imported from a token are excluded. */
  readonly calls: Operation[] = []
  /** The token from which the session was restored. */
  ticket: Ticket | undefined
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

  /** The writes that `waitForSession()` must wait for. */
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
    const { client } = this.#resource
    const resource = target.namespace
      ? this.#resource.in(target.namespace)
      : new ResourceClient<Subject>(client, 'v1', 'namespaces', '')
    let results: Subject[]
    try {
      results = [await send(resource, step, this.#limits(step))].flat()
    } catch (error) {
      const outcome = outcomeOf(error, step)
      this.#learn({ ...common, ...end(String(error)), outcome, results: [] })
      return onFailure?.()
    }
    this.#learn({ ...common, ...end(describeItems(results)), outcome: 'ok', results })
  }

  async readCached(step: ReadStep, subset: Subset, replica: CacheOwner): Promise<void> {
    const isOwn = replica.caller === this
    const isGet = step.do === 'cached get'
    const namespace = namespaceFor(step, subset)
    const selection = isGet ? subset : filtered(subset, step, namespace)
    const options = { timeoutMs: step.timeoutMs, ...this.#limits(step), ...(!isOwn && { session: this.session }) }
    const token = this.ticket?.forgery ? 'forged' : 'token'
    const guest = this.#process === replica.name ? token : 'other cache'
    const session = isOwn ? 'own' : guest
    const cache: CacheUse = { isGet, session, token: this.ticket?.token, knownToReplica: replica.caller.known }
    const objects = isGet ? [keyOf({ ...step.target, namespace })] : keysIn(selection)
    const keys = subset.members ? [...objects, ...new Set(objects.map(namespaceKeyOf))] : objects
    const subject = isGet ? keys[0] : selection !== subset && describeSubset(selection)
    const description = `${step.do} ${subject ? `${subject} in ` : ''}${describeSubset(subset)} of ${replica.name}`
    const read = async (): Promise<Subject[]> => {
      const view = replica.view(subset)
      const { inNamespace, app } = step.filter ?? {}
      const labelSelector = [app && `app=${app}`, step.absentLabel && `!${step.absentLabel}`].filter(Boolean).join()
      if (!isGet)
        return view.list({ ...options, ...(inNamespace && { namespace }), ...(labelSelector && { labelSelector }) })
      const object = await view.get(step.target.name, { ...options, namespace })
      return object ? [object] : []
    }
    await this.#read(description, { kind: 'cached', subset, selection, keys, cache }, read, replica.name)
  }

  async readLive(step: ReadStep, { namespace, options, matches }: Subset): Promise<void> {
    const { do: verb, target } = step
    if (verb === 'live list') {
      const subset = filtered({ namespace, options, matches }, step, target.namespace)
      const fields = { kind: 'live', subset, selection: subset, keys: keysIn(subset) } as const
      return this.#read(`${verb} ${describeSubset(subset)}`, fields, async () => {
        return (await this.#resource.in(subset.namespace).list(subset.options).all()).items
      })
    }
    await this.#read(
      `${verb} ${keyOf(target)}`,
      { kind: 'live', subset: EVERYTHING, selection: EVERYTHING, keys: [keyOf(target)] },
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
    fields: Pick<Read, 'kind' | 'subset' | 'selection' | 'keys' | 'cache'>,
    read: () => Promise<Subject[]>,
    process: string = this.#process,
  ): Promise<void> {
    const { journal } = this.#context
    const { known } = this
    const end = journal.begin(process, `${this.#name}: ${description}`)
    try {
      const items = await read()
      this.#learn({ ...fields, ...end(describeItems(items)), caller: this.#name, known, items })
    } catch (error) {
      journal.add({ ...fields, ...end(String(error)), caller: this.#name, known, items: undefined })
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

function filtered(subset: Subset, { filter: { inNamespace, app } = {} }: ReadStep, namespace: string): Subset {
  const narrowed = inNamespace ? { ...subset, namespace } : subset
  return app ? withApp(narrowed, app) : narrowed
}

/** Returns the target's namespace if `subset` covers it, and otherwise the first namespace of `subset`. */
function namespaceFor({ target }: ReadStep, subset: Subset): string {
  const namespaces = namespacesOf(subset)
  return namespaces.includes(target.namespace) ? target.namespace : namespaces[0]!
}

export function describeItems(items: readonly Subject[]): string {
  // Omit the cluster's own ConfigMaps in kube-system.
  const names = items
    .filter(({ metadata }) => metadata?.namespace !== 'kube-system')
    .map(({ metadata }) => (metadata?.name ? `${keyOf(metadata)}@${metadata.resourceVersion}` : 'ok'))
  return names.join(', ') || 'nothing'
}
