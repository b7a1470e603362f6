import { setTimeout as sleep } from 'node:timers/promises'
import { createKubeServer, type KubeServer } from '@freshread/mock-server'

/** A request that both servers get. */
export interface Asked {
  readonly method: string
  /** With the query. */
  readonly path: string
  readonly body?: unknown
  /** Default: JSON. */
  readonly type?: string
  readonly accept?: string
}

/** What a server answered, without what two correct servers may differ in. */
export interface Told {
  readonly status: number
  readonly warnings: readonly string[]
  readonly text: string
}

export interface Answers {
  readonly asked: Asked
  readonly real: Told
  readonly ours: Told
}

/** What differs by chance or by the clock: uids, times, resource versions, addresses and ports that were free. */
const CHANCE: readonly (readonly [RegExp, string])[] = [
  [/[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}/g, '$uid'],
  [/20[2-9]\d-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z/g, '$time'],
  [/(resourceVersion\\*":\\*")\d+/g, '$1$$rv'],
  [/\b10\.0\.0\.\d+\b/g, '$ip'],
  [/("(?:nodePort|healthCheckNodePort)":)3\d{4}\b/g, '$130000'],
  [/:3\d{4}(?=\/(?:TCP|UDP|SCTP))/g, ':30000'],
  [/("name":"([^"]+))[a-z\d]{5}(?=","generateName":"\2")/g, '$1'],
  [/("generateName":"([^"]+)".*"name":"\2)[a-z\d]{5}(?=")/g, '$1'],
  [/(-|generated-)[bcdfghjklmnpqrstvwxz2456789]{5}"/g, '$1$$name"'],
  [/"\d+s"/g, '"$age"'],
  [/\.\S+(?=: field not declared in schema)/g, '$field'],
  [/\beyJ[\w-]+\.[\w-]+\.[\w-]+/g, '$jwt'],
  [/&(runtime\.RawExtension|v1\.FieldsV1)\{[^}]*\}|0x[0-9a-f]{8,}/g, '$pointer'],
]

/**
 * Whom an apply is in conflict with, which Go takes from a map, and what several controllers say of a definition: their
 * order is chance, too.
 */
const IN_ANY_ORDER =
  /(?<="causes":\[\{)"reason":"FieldManagerConflict".*?(?=\}\])|(?<="status":\{"conditions":\[\{)"type":"(?:NamesAccepted|KubernetesAPIApproval).*?(?=\}\])/

/** What the API server itself changes a little later, until one of these conditions stands. */
const HAS_CONTROLLER = /\/(customresourcedefinitions|apiservices|flowschemas)\//
const LAST_CONDITIONS: ReadonlySet<unknown> = new Set([
  'InitialNamesAccepted',
  'NotAccepted',
  'Local',
  'ServiceNotFound',
  'Found',
  'NotFound',
])

function conditionsOf({ status }: Stored): readonly { readonly reason?: unknown }[] {
  return (status as { readonly conditions?: readonly object[] | null } | undefined)?.conditions ?? []
}

function isSettled(held: Held): boolean {
  const [real, ours] = [conditionsOf(held.real), conditionsOf(held.ours)]
  return real.length === ours.length && [real, ours].every((of) => of.some(({ reason }) => LAST_CONDITIONS.has(reason)))
}

/** A real server and one of ours, which are asked the same. */
export class Pair implements AsyncDisposable {
  readonly #real: string
  readonly #ours: KubeServer = createKubeServer({ webhooks: {}, allowPrivileged: false })

  /** @param real where the real one is: nothing may be stored there that is not here */
  constructor(real: string) {
    this.#real = real
  }

  /** Sends a request to both. */
  async ask(asked: Asked): Promise<Answers> {
    const [real, ours] = await this.#both(asked, asked)
    return { asked, real: tidy(real), ours: tidy(ours) }
  }

  /** Asks until both answers are so. */
  async until(asked: Asked, isSo: (told: Told) => boolean): Promise<void> {
    for (let tries = 0; tries < 100; tries++) {
      const { real, ours } = await this.ask(asked)
      if (isSo(real) && isSo(ours)) return
      await sleep(100)
    }
  }

  /** What each has at a place, for {@link askChanged}. */
  async held(path: string): Promise<Held> {
    const [real, ours] = await this.#both({ method: 'GET', path }, { method: 'GET', path })
    return { real: JSON.parse(real.text) as Stored, ours: JSON.parse(ours.text) as Stored }
  }

  /** The same, when the controllers of both servers are done with it. */
  async settled(path: string): Promise<Held> {
    for (let tries = 0; ; tries++) {
      const held = await this.held(path)
      if (!HAS_CONTROLLER.test(path) || tries === 50 || isSettled(held)) return held
      await sleep(100)
    }
  }

  /** Sends to each what `change` makes of the object that it holds. */
  async askChanged(asked: Asked, held: Held, change: (object: Stored) => unknown): Promise<Answers> {
    const forOurs = { ...asked, body: change(held.ours) }
    const [real, ours] = await this.#both({ ...asked, body: change(held.real) }, forOurs)
    return { asked: forOurs, real: tidy(real), ours: tidy(ours) }
  }

  #both(forReal: Asked, forOurs: Asked): Promise<[Told, Told]> {
    return Promise.all([
      fetch(this.#real + forReal.path, requestOf(forReal)).then(toldBy),
      this.#ours.fetch(forOurs.path, requestOf(forOurs)).then(toldBy),
    ])
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#ours.close()
  }
}

export interface Stored {
  [key: string]: unknown
}

/** One object, as the two servers have it. */
export interface Held {
  readonly real: Stored
  readonly ours: Stored
}

function requestOf({ method, body, type = 'application/json', accept = 'application/json' }: Asked): RequestInit {
  const text = typeof body === 'string' ? body : JSON.stringify(body)
  const headers = { accept, 'user-agent': 'differential', ...(text !== undefined && { 'content-type': type }) }
  return { method, headers, ...(text !== undefined && { body: text }) }
}

async function toldBy(response: Response): Promise<Told> {
  const warnings = response.headers.get('warning')
  return {
    status: response.status,
    warnings: warnings === null ? [] : warnings.split(/, (?=299 )/),
    text: await response.text(),
  }
}

function tidy({ status, warnings, text }: Told): Told {
  let tidied = text
  for (const [pattern, by] of CHANCE) tidied = tidied.replace(pattern, by)
  tidied = tidied.replace(IN_ANY_ORDER, (list) => list.split('},{').sort().join('},{'))
  return { status, warnings, text: tidied }
}
