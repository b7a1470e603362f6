import { isErrorNamed } from '@freshread/core/apiserver'
import type { ServerEvent } from '@freshread/mock-server'
import type { AdminToken } from './admin-token.ts'
import type { DashboardInfo, Difference } from './dashboard-routes.ts'

/** Sends the dashboard's requests, either over the network or to a server running in the page. */
export type Fetch = (path: string, init?: RequestInit) => Promise<Response>

/** Opens a stream of JSON messages over a WebSocket. Returns `undefined` if that fails. */
export type OpenSocket = <T>(path: string, signal: AbortSignal) => Promise<ReadableStream<T> | undefined>

/** The dashboard's client for the mock server. */
export class Cluster {
  /** Sends an ordinary API request, which is journaled and subject to faults. */
  readonly fetch: Fetch
  /** Undefined for a server in the page. */
  readonly token: AdminToken | undefined
  readonly #openSocket: OpenSocket | undefined
  #info: DashboardInfo | undefined

  constructor(fetch: Fetch, openSocket?: OpenSocket, token?: AdminToken) {
    this.token = token
    this.#openSocket = openSocket
    this.fetch = (path, init) => fetch(this.#info?.isAnonymous ? asAdmin(path) : path, init)
  }

  /** The server's configuration at the last connection. */
  get info(): DashboardInfo | undefined {
    return this.#info
  }

  /** Fetches the server's configuration. If the browser is anonymous, later API requests are sent as the admin. */
  async connect(): Promise<DashboardInfo> {
    this.#info = await this.ask<DashboardInfo>('dashboard/info')
    this.token?.confirm()
    return this.#info
  }

  /** Runs a control operation, and returns its result. Rejects with the server's error message if it fails. */
  async control<T>(operation: string, args: Readonly<Record<string, unknown>> = {}): Promise<T> {
    const init = { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(args) }
    return (await (await ensureOk(this.fetch(`/_freshread/${operation}`, init))).json()) as T
  }

  /** Fetches JSON from a control route. */
  async ask<T>(path: string): Promise<T> {
    return (await (await ensureOk(this.fetch(`/_freshread/${path}`))).json()) as T
  }

  /** For each resource, returns the objects that are stale or missing in its cache, keyed by `namespace/name` or `name`. */
  async differences(resources: readonly string[]): Promise<readonly ReadonlyMap<string, Difference>[]> {
    const query = new URLSearchParams(resources.map((resource) => ['resource', resource]))
    const lists = await this.ask<[string, Difference][][]>(`dashboard/differences?${query}`)
    return lists.map((list) => new Map(list))
  }

  /** Reads the API without leaving a trace in journal, metrics and timeline. */
  unseen(path: string, init?: RequestInit): Promise<Response> {
    return ensureOk(this.fetch(`/_freshread/unseen${path}`, init))
  }

  /**
   * Streams the server's events. It prefers a WebSocket, because all tabs of a browser share six HTTP/1.1 connections
   * to a server. A plain request remains for a proxy that cannot upgrade, and it reports why the server refused.
   */
  async *events(signal: AbortSignal): AsyncIterable<ServerEvent> {
    const path = '/_freshread/happenings'
    const messages = await this.#openSocket?.<ServerEvent>(path, signal)
    yield* messages ? chunksOf(messages) : jsonLines<ServerEvent>(await ensureOk(this.fetch(path, { signal })))
  }
}

/** Routes an API request through the control route that adds the admin's token. */
function asAdmin(path: string): string {
  return path.startsWith('/_freshread/') ? path : `/_freshread/dashboard/admin${path}`
}

/** Returns a successful response. Otherwise, throws an Error with the Status message or the body. */
export async function ensureOk(pending: Promise<Response>): Promise<Response> {
  const response = await pending.catch((error: unknown) => {
    // Each browser has its own words for this, such as "Failed to fetch".
    throw isErrorNamed(error, 'TypeError') ? new Error('The server did not respond.', { cause: error }) : error
  })
  if (response.ok) return response
  const text = await response.text()
  throw new Error(messageIn(text) ?? (text.trim() || `The server returned ${response.status}`))
}

/** Returns the message if `text` is a JSON Status. */
export function messageIn(text: string): string | undefined {
  try {
    return (JSON.parse(text) as { readonly message?: string }).message
  } catch {
    return undefined
  }
}

/** Parses a stream of newline-delimited JSON, such as a watch. */
async function* jsonLines<T>(response: Response): AsyncIterable<T> {
  let rest = ''
  for await (const text of chunksOf(response.body!.pipeThrough(new TextDecoderStream()))) {
    const lines = (rest + text).split('\n')
    rest = lines.pop()!
    for (const line of lines) if (line !== '') yield JSON.parse(line) as T
  }
}

/** Iterates over a stream, which Safari cannot do itself, and cancels it if the loop ends early. */
async function* chunksOf<T>(stream: ReadableStream<T>): AsyncIterable<T> {
  const reader = stream.getReader()
  try {
    for (let read = await reader.read(); !read.done; read = await reader.read()) yield read.value
  } finally {
    await reader.cancel()
  }
}
