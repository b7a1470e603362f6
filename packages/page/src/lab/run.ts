import { FreshReadSession } from '@freshread/client'
import { systemClock } from '@freshread/core'
import { pause } from '@freshread/core/apiserver'
import { messageIn, told, type Cluster } from '../cluster.ts'
import { CLIENTS, type Fetch } from './clients.ts'
import type { Experiment } from './scenarios.ts'

/** How the lines are run: as they are, or through a session. */
export const SIDES = ['plain', 'session'] as const
export type Side = (typeof SIDES)[number]

/** A request as it went over the wire. Times are in milliseconds since the start. */
export interface Sent {
  readonly kind: 'sent'
  readonly at: number
  readonly method: string
  /** Below the namespace of its side. */
  readonly path: string
  end?: number
  status?: number
  /** What `Server-Timing` says of a read. */
  served?: string
  /** Whether the second of two API servers answers. */
  readonly isReplica: boolean
}

/** What the lines told by `console.log`, or threw. */
export interface Said {
  readonly kind: 'said'
  readonly at: number
  readonly text: string
  readonly isError: boolean
}

/** What happened on one side, in its order. */
export interface Account {
  readonly events: (Sent | Said)[]
  /** When its lines began, as `performance.now()` says it. */
  start?: number
  /** When its lines had run through. */
  end?: number
}

export type Accounts = Readonly<Record<Side, Account>>

const AsyncFunction = (async () => {}).constructor as new (
  ...parts: string[]
) => (...values: unknown[]) => Promise<void>

/**
 * Runs an experiment on both sides: at once, or one after the other where a schedule counts their requests.
 *
 * @param accounts filled as things happen
 * @throws SyntaxError when the lines cannot be read; Error when the server refuses what is to happen
 */
export async function run(cluster: Cluster, experiment: Experiment, accounts: Accounts): Promise<void> {
  const turns = experiment.schedule === '' ? [SIDES] : SIDES.map((side) => [side])
  for (const sides of turns) await runAtOnce(cluster, experiment, accounts, sides)
}

async function runAtOnce(
  cluster: Cluster,
  experiment: Experiment,
  accounts: Accounts,
  sides: readonly Side[],
): Promise<void> {
  const { client, code, schedule } = experiment
  const { variable, make } = CLIENTS[client]
  const lines = new AsyncFunction(variable, ...VARIABLES, code)
  const steps = stepsOf(experiment.meanwhile)
  await Promise.all(sides.map((side) => prepare(cluster, side)))
  // The server loses the request before which the lines are killed, which is done here.
  if (schedule !== '') await cluster.control('schedule', { schedule: schedule.replaceAll(/\bcrash\b/g, 'lost') })

  const stop = new AbortController()
  const happening = play(cluster, steps, stop.signal)
  // What comes at the start is there before the lines are.
  await happening.until(0)
  const start = performance.now()
  const now = (): number => performance.now() - start
  await Promise.all(
    sides.map(async (side) => {
      const { events } = accounts[side]
      accounts[side].start = start
      const say = (isError: boolean, ...words: unknown[]): void =>
        void events.push({ kind: 'said', at: now(), text: words.map(textOf).join(' '), isError })
      let kill = (): void => {}
      const fetch = recorded(cluster, experiment, events, now, () => kill())
      const live = async (): Promise<void> => {
        const session = side === 'session' ? new FreshReadSession({ servers: [location.origin] }) : undefined
        const given = await make(fetch, session)
        const pinned = session ? () => ({}) : atLeast
        const [maps, pods] = RESOURCES.map((resource) => location.origin + pathOf(side, resource))
        const console = { log: say.bind(undefined, false) }
        await lines(given, namespaceOf(side), maps, pods, names, json, pinned, happening.until, console)
      }
      try {
        for (let isKilled = true; isKilled;) {
          isKilled = false
          const death = new Promise<void>((resolve) => {
            kill = () => {
              isKilled = true
              resolve()
            }
          })
          await Promise.race([live(), death])
        }
      } catch (error) {
        say(true, reasonOf(error))
      }
      accounts[side].end = now()
    }),
  )
  stop.abort()
  if (schedule !== '') {
    await cluster.control('clearFaults')
    await cluster.control('thaw')
  }
  await happening.until(Infinity)
}

/** What the lines have beside their client, in the order in which they are given it. */
export const VARIABLES = ['namespace', 'maps', 'pods', 'names', 'json', 'atLeast', 'until', 'console'] as const

const namespaceOf = (side: Side): string => `lab-${side}`
/** What the lines can write: their variables `maps` and `pods`. */
const RESOURCES = ['configmaps', 'pods'] as const
const pathOf = (side: Side, resource: string): string => `/api/v1/namespaces/${namespaceOf(side)}/${resource}`

/** An empty namespace, and caches that know it. */
async function prepare(cluster: Cluster, side: Side): Promise<void> {
  const name = namespaceOf(side)
  const made = await cluster.fetch('/api/v1/namespaces', json({ metadata: { name } }))
  // It is there from the last time.
  if (made.status !== 409) await told(Promise.resolve(made))
  for (const resource of RESOURCES) {
    // On a simulated cluster, a running pod would otherwise still be listed as terminating.
    await told(cluster.fetch(`${pathOf(side, resource)}?gracePeriodSeconds=0`, { method: 'DELETE' }))
    await cluster.unseen(pathOf(side, resource))
  }
}

interface Step {
  readonly at: number
  readonly isReplica: boolean
  readonly operation: string
}

function stepsOf(text: string): Step[] {
  const steps = text.split('\n').flatMap((line) => {
    if (line.trim() === '') return []
    const [, seconds, replica, operation] = /^\s*(\d+(?:\.\d+)?)\s+(replica\s+)?(\S+)\s*$/.exec(line) ?? []
    if (operation === undefined)
      throw new SyntaxError(`“${line.trim()}”: expected seconds and a control route, such as 2 thaw`)
    return { at: Number(seconds) * 1000, isReplica: replica !== undefined, operation }
  })
  return steps.toSorted((one, other) => one.at - other.at)
}

const POST = { method: 'POST' }

/**
 * Has happen what is to happen; what is left when the lines have ended happens then, so that all is as it was.
 *
 * @returns `until(seconds)`, which settles when all up to that time has happened
 */
function play(
  cluster: Cluster,
  steps: readonly Step[],
  ended: AbortSignal,
): { readonly until: (seconds: number) => Promise<void> } {
  const start = performance.now()
  let snapshot = ''
  const take = async ({ operation, isReplica }: Step): Promise<void> => {
    const path = operation === 'restore' ? `restore?snapshot=${snapshot}` : operation
    const url = `/_freshread/${path}`
    const answer = await told(isReplica ? cluster.replica(url, POST) : cluster.fetch(url, POST))
    if (operation === 'snapshot') snapshot = ((await answer.json()) as { snapshot: string }).snapshot
  }
  let last = Promise.resolve()
  const taken = steps.map((step) => {
    last = last.then(() => pause(systemClock, step.at - (performance.now() - start), ended)).then(() => take(step))
    return { at: step.at, done: last }
  })
  return {
    async until(seconds) {
      await taken.findLast(({ at }) => at <= seconds * 1000)?.done
    },
  }
}

/**
 * `fetch` that notes what it sends, and what the schedule has happen before. With replicas, they take turns.
 *
 * @param kill called where the schedule has the lines killed, who then hear nothing more
 */
function recorded(
  cluster: Cluster,
  { hasReplicas, schedule }: Experiment,
  events: Account['events'],
  now: () => number,
  kill: () => void,
): Fetch {
  let count = 0
  return async (input, init) => {
    count++
    const happening = schedule.split(',').flatMap((event) => (Number.parseInt(event) === count ? event.trim() : []))
    for (const event of happening) events.push({ kind: 'said', at: now(), text: `schedule: ${event}`, isError: false })
    const request = typeof input === 'object' && 'method' in input ? input : undefined
    const { pathname, search } = new URL(request?.url ?? input.toString())
    const path = pathname + search
    const method = init?.method ?? request?.method ?? 'GET'
    const isReplica = hasReplicas && count % 2 === 0
    const shown = path.replace(/^.*?namespaces\/[^/]*\//, '')
    const sent: Sent = { kind: 'sent', at: now(), method, path: shown, isReplica }
    events.push(sent)
    try {
      const all = request ? await initOf(request) : init
      const answer = isReplica ? cluster.replica(path, all) : cluster.fetch(path, all)
      if (happening.some((event) => event.endsWith(' crash'))) {
        await answer.catch(() => undefined)
        sent.end = now()
        kill()
        return await new Promise<never>(() => {})
      }
      const response = await answer
      sent.status = response.status
      const served = response.headers.get('server-timing')
      if (served !== null) sent.served = served
      return response
    } finally {
      sent.end = now()
    }
  }
}

/** A Request taken apart: what answers takes a path. */
async function initOf(request: Request): Promise<RequestInit> {
  const { method, headers, signal } = request
  const body = await request.clone().text()
  return { method, headers, signal, ...(body !== '' && { body }) }
}

/** The names in a list. */
function names({ items }: { readonly items: readonly { readonly metadata: { readonly name: string } }[] }): string[] {
  return items.map(({ metadata }) => metadata.name).filter((name) => name !== 'kube-root-ca.crt')
}

/** The version that a read must not be older than, to show what was written. */
function atLeast({ metadata }: { readonly metadata: { readonly resourceVersion: string } }): object {
  return { resourceVersion: metadata.resourceVersion }
}

/** What `fetch` needs to send an object. */
function json(object: unknown): RequestInit {
  return { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(object) }
}

/** What an error says; client-node's has the answer's body, whose message is shorter and says more. */
function reasonOf(error: unknown): string {
  const { message, code, body } = error as Error & { readonly code?: number; readonly body?: unknown }
  const told = typeof body === 'string' ? messageIn(body) : undefined
  return told === undefined ? message : `${code}: ${told}`
}

function textOf(word: unknown): string {
  return typeof word === 'string' ? word : JSON.stringify(word)
}
