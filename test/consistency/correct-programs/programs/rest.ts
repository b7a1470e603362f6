// The helpers that an application writes for itself if it uses no Kubernetes client.
import type { Context } from '../program.ts'

export class HttpError extends Error {
  readonly status: number

  constructor(status: number, message: string) {
    super(`${status} ${message}`)
    this.status = status
  }
}

export interface List<T> {
  readonly metadata: { readonly resourceVersion: string; readonly continue?: string }
  readonly items: T[]
}

interface Change<T> {
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED' | 'BOOKMARK'
  readonly object: T
}

interface Failure {
  readonly type: 'ERROR'
  readonly object: { readonly code: number; readonly message: string }
}

export class Rest {
  readonly #context: Context

  constructor(context: Context) {
    this.#context = context
  }

  get<T>(path: string): Promise<T> {
    return this.#json('GET', path)
  }

  post<T>(path: string, body: object): Promise<T> {
    return this.#json('POST', path, body)
  }

  put<T>(path: string, body: object): Promise<T> {
    return this.#json('PUT', path, body)
  }

  patch<T>(path: string, body: object): Promise<T> {
    return this.#json('PATCH', path, body, 'application/merge-patch+json')
  }

  apply<T>(path: string, body: object): Promise<T> {
    return this.#json('PATCH', `${path}?fieldManager=app&force=true`, body, 'application/apply-patch+yaml')
  }

  delete(path: string): Promise<unknown> {
    return this.#json('DELETE', path)
  }

  /** Yields the events of one connection, and throws an ERROR event. */
  async *watch<T>(path: string, query: Record<string, string>): AsyncGenerator<Change<T>> {
    const response = await this.#send(`${path}?${new URLSearchParams({ watch: 'true', ...query })}`, {})
    for await (const event of jsonLines<Change<T> | Failure>(response)) {
      if (event.type === 'ERROR') throw new HttpError(event.object.code, event.object.message)
      yield event
    }
  }

  async #json<T>(method: string, path: string, body?: object, type: string = 'application/json'): Promise<T> {
    const content = body && { headers: { 'content-type': type }, body: JSON.stringify(body) }
    return (await this.#send(path, { method, ...content })).json() as Promise<T>
  }

  async #send(path: string, init: RequestInit): Promise<Response> {
    const { fetch, signal } = this.#context
    const response = await fetch(path, { ...init, signal })
    if (!response.ok) throw new HttpError(response.status, await response.text())
    return response
  }
}

export async function* jsonLines<T>(response: Response): AsyncGenerator<T> {
  let buffer = ''
  for await (const chunk of response.body!.pipeThrough(new TextDecoderStream())) {
    const lines = (buffer + chunk).split('\n')
    buffer = lines.pop()!
    for (const line of lines) yield JSON.parse(line) as T
  }
}

export const hasStatus = (error: unknown, status: number): boolean =>
  error instanceof HttpError && error.status === status

/** Returns a `catch` handler that ignores these HTTP statuses. */
export function ignore(...statuses: number[]): (error: unknown) => undefined {
  return (error) => {
    if (!statuses.some((status) => hasStatus(error, status))) throw error
  }
}

export const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms))

/** Repeats `work` until the signal aborts, with a pause after each attempt. */
export async function repeat(signal: AbortSignal, pauseMs: number, work: () => Promise<void>): Promise<void> {
  while (!signal.aborted) {
    try {
      await work()
    } catch (error) {
      if (signal.aborted) return
      console.warn('Retrying after', error)
    }
    await sleep(pauseMs)
  }
}
