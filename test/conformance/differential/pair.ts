import { setTimeout as sleep } from 'node:timers/promises'
import { createKubeServer, type KubeServer } from '@freshread/mock-server'
import { oracleVersion } from '../../support/real-server/files.ts'

/** A request that both servers get. */
export interface PairRequest {
  readonly method: string
  /** The URL path, including the query string. */
  readonly path: string
  readonly body?: unknown
  /** The Content-Type. Default: JSON. */
  readonly type?: string
  readonly accept?: string
}

/** A server's response. Before a comparison, values that vary between correct servers are replaced by placeholders. */
export interface ServerReply {
  readonly status: number
  readonly warnings: readonly string[]
  readonly text: string
}

export interface Answers {
  readonly asked: PairRequest
  readonly real: ServerReply
  readonly ours: ServerReply
}

/**
 * Placeholders for random and time-dependent values, such as uids, timestamps, resource versions, IPs and node ports.
 */
const VARIABLE_VALUES: readonly (readonly [RegExp, string])[] = [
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
 * Matches two lists whose order is random: an apply's conflicts, which come from a Go map, and a CRD's conditions,
 * which several controllers write.
 */
const IN_ANY_ORDER =
  /(?<="causes":\[\{)"reason":"FieldManagerConflict".*?(?=\}\])|(?<="status":\{"conditions":\[\{)"type":"(?:NamesAccepted|KubernetesAPIApproval).*?(?=\}\])/

/** Matches resources whose status the API server updates asynchronously, until it has a reason in `LAST_CONDITIONS`. */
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

function isSettled(held: StoredCopies): boolean {
  const [real, ours] = [conditionsOf(held.real), conditionsOf(held.ours)]
  return real.length === ours.length && [real, ours].every((of) => of.some(({ reason }) => LAST_CONDITIONS.has(reason)))
}

/** A real server and a mock server that receive the same requests. */
export class Pair implements AsyncDisposable {
  readonly #real: string
  readonly #ours: KubeServer = createKubeServer({
    emulatedVersion: oracleVersion,
    webhooks: {},
    allowPrivileged: false,
  })

  /** @param real the URL of the real server, which must hold no objects that a new mock server lacks */
  constructor(real: string) {
    this.#real = real
  }

  /** Sends a request to both servers, and returns their normalized responses. */
  async send(asked: PairRequest): Promise<Answers> {
    const [real, ours] = await this.#both(asked, asked)
    return { asked, real: tidy(real), ours: tidy(ours) }
  }

  /** Repeats a request until both responses satisfy the predicate, or for at most 100 attempts. */
  async until(asked: PairRequest, predicate: (reply: ServerReply) => boolean): Promise<void> {
    for (let tries = 0; tries < 100; tries++) {
      const { real, ours } = await this.send(asked)
      if (predicate(real) && predicate(ours)) return
      await sleep(100)
    }
  }

  /** Reads the object at `path` from both servers, for {@link sendChanged}. */
  async held(path: string): Promise<StoredCopies> {
    const [real, ours] = await this.#both({ method: 'GET', path }, { method: 'GET', path })
    return { real: JSON.parse(real.text) as Stored, ours: JSON.parse(ours.text) as Stored }
  }

  /** Reads the object at `path` from both servers, after waiting for their controllers to finish updating it. */
  async settled(path: string): Promise<StoredCopies> {
    for (let tries = 0; ; tries++) {
      const held = await this.held(path)
      if (!HAS_CONTROLLER.test(path) || tries === 50 || isSettled(held)) return held
      await sleep(100)
    }
  }

  /**
   * Applies `change` to each server's own copy of an object, and sends the result to that server as the request body.
   */
  async sendChanged(asked: PairRequest, held: StoredCopies, change: (object: Stored) => unknown): Promise<Answers> {
    const forOurs = { ...asked, body: change(held.ours) }
    const [real, ours] = await this.#both({ ...asked, body: change(held.real) }, forOurs)
    return { asked: forOurs, real: tidy(real), ours: tidy(ours) }
  }

  #both(forReal: PairRequest, forOurs: PairRequest): Promise<[ServerReply, ServerReply]> {
    return Promise.all([
      fetch(this.#real + forReal.path, requestOf(forReal)).then(readReply),
      this.#ours.fetch(forOurs.path, requestOf(forOurs)).then(readReply),
    ])
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#ours.close()
  }
}

export interface Stored {
  [key: string]: unknown
}

/** Each server's copy of the same object. */
export interface StoredCopies {
  readonly real: Stored
  readonly ours: Stored
}

function requestOf({ method, body, type = 'application/json', accept = 'application/json' }: PairRequest): RequestInit {
  const text = typeof body === 'string' ? body : JSON.stringify(body)
  const headers = { accept, 'user-agent': 'differential', ...(text !== undefined && { 'content-type': type }) }
  return { method, headers, ...(text !== undefined && { body: text }) }
}

async function readReply(response: Response): Promise<ServerReply> {
  const warnings = response.headers.get('warning')
  return {
    status: response.status,
    warnings: warnings === null ? [] : warnings.split(/, (?=299 )/),
    text: await response.text(),
  }
}

function tidy({ status, warnings, text }: ServerReply): ServerReply {
  let tidied = text
  for (const [pattern, by] of VARIABLE_VALUES) tidied = tidied.replace(pattern, by)
  tidied = tidied.replace(IN_ANY_ORDER, (list) => list.split('},{').sort().join('},{'))
  return { status, warnings, text: tidied }
}
