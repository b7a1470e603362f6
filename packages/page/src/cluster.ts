import type { ServerEvent } from '@freshread/mock-server'
import type { DashboardInfo, Difference } from './dashboard-routes.ts'

/** What answers the page's requests: the network, or a server in the page itself. */
export type Fetch = (path: string, init?: RequestInit) => Promise<Response>

/** A server as the page talks to it. */
export class Cluster {
  /** For requests as any client sends them: the journal has them, and faults hit them. */
  readonly fetch: Fetch
  #isAnonymous = false

  constructor(fetch: Fetch) {
    this.fetch = (path, init) => fetch(this.#isAnonymous ? asAdmin(path) : path, init)
  }

  /** Asks how the server is set up. If the browser is anonymous there, later API requests are sent as the admin. */
  async connect(): Promise<DashboardInfo> {
    const info = await this.ask<DashboardInfo>('dashboard/info')
    this.#isAnonymous = info.isAnonymous
    return info
  }

  /** Sends a request to another API server before the same storage. */
  replica(path: string, init?: RequestInit): Promise<Response> {
    return this.fetch(`/_freshread/replica${path}`, init)
  }

  /** Runs an operation of the server's control; rejects with what it says against it. */
  async control(operation: string, args: Readonly<Record<string, unknown>> = {}): Promise<void> {
    const headers = { 'content-type': 'application/json' }
    await told(this.fetch(`/_freshread/${operation}`, { method: 'POST', headers, body: JSON.stringify(args) }))
  }

  /** Asks what the server's control knows. */
  async ask<T>(path: string): Promise<T> {
    return (await (await told(this.fetch(`/_freshread/${path}`))).json()) as T
  }

  /** For each resource, the objects that its cache shows in an older state or lacks, by `namespace/name` or `name`. */
  async differences(resources: readonly string[]): Promise<readonly ReadonlyMap<string, Difference>[]> {
    const query = new URLSearchParams(resources.map((resource) => ['resource', resource]))
    const lists = await this.ask<[string, Difference][][]>(`dashboard/differences?${query}`)
    return lists.map((list) => new Map(list))
  }

  /** Reads the API without leaving a trace in journal, metrics and timeline. */
  unseen(path: string, init?: RequestInit): Promise<Response> {
    return told(this.fetch(`/_freshread/unseen${path}`, init))
  }

  /** What happens in the server, as it happens. */
  async *happenings(signal: AbortSignal): AsyncIterable<ServerEvent> {
    const response = await told(this.fetch('/_freshread/happenings', { signal }))
    yield* jsonLines<ServerEvent>(response)
  }
}

/** Routes an API request, to the server or its replica, through the control route that adds the admin's token. */
function asAdmin(path: string): string {
  const [, replica = '', rest = ''] = /^(\/_freshread\/replica)?(.*)$/s.exec(path)!
  return rest.startsWith('/_freshread/') ? path : `${replica}/_freshread/dashboard/admin${rest}`
}

/** The answer, if it is a good one; else an Error with its text or its Status' message. */
export async function told(answer: Promise<Response>): Promise<Response> {
  const response = await answer
  if (response.ok) return response
  const text = await response.text()
  throw new Error(messageIn(text) ?? (text.trim() || `The server returned ${response.status}`))
}

/** What a Status says, if a text is one. */
export function messageIn(text: string): string | undefined {
  try {
    return (JSON.parse(text) as { readonly message?: string }).message
  } catch {
    return undefined
  }
}

/** The lines of a stream of JSON objects, such as a watch. */
export async function* jsonLines<T>(response: Response): AsyncIterable<T> {
  const reader = response.body!.pipeThrough(new TextDecoderStream()).getReader()
  let rest = ''
  for (;;) {
    const { done, value } = await reader.read()
    if (done) return
    const lines = (rest + value).split('\n')
    rest = lines.pop()!
    for (const line of lines) if (line !== '') yield JSON.parse(line) as T
  }
}
