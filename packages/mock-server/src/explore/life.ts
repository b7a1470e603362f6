import type { BodySink, BodyStream, KubeRequest, KubeResponse } from '../apiserver/endpoints/wire/message.ts'
import { Trail } from './trail.ts'

/** A call of the code under test. */
export interface CodeCall {
  over: boolean
  error?: unknown
}

/** Why a program's signal aborts. One for all, since each new error costs a stack. */
const ended = new DOMException('The program is over', 'AbortError')

/** A program from its start to its end or its death. */
export class Life {
  readonly #controller = new AbortController()
  readonly signal: AbortSignal = this.#controller.signal
  /** All that it has seen of the cluster, and so all that it can know: since its last call, if it keeps nothing. */
  trail: Trail = new Trail()
  /** Whether it keeps something from one call to the next. */
  keeps = false
  requests = 0
  calls = 0
  call: CodeCall | undefined

  get over(): boolean {
    return this.signal.aborted
  }

  /** Ends it, or kills it. */
  end(): void {
    this.#controller.abort(ended)
  }
}

/** A request of a program that has not been served yet. */
export interface Arrival {
  readonly life: Life
  readonly request: KubeRequest
  readonly resolve: (response: KubeResponse) => void
  readonly reject: (error: unknown) => void
}

/** Hands an answer to the program; what it tells is part of what the program knows from here on. */
export function hand({ life, resolve }: Arrival, response: KubeResponse): void {
  life.trail.count(response.status)
  const { body } = response
  if (body !== undefined && 'start' in body) resolve({ ...response, body: heard(body, life.trail) })
  else {
    if (body !== undefined) life.trail.add(body)
    resolve(response)
  }
}

function heard(body: BodyStream, trail: Trail): BodyStream {
  return {
    start: (sink: BodySink) =>
      body.start({
        write: (chunk, onSent) => {
          trail.add(chunk)
          return sink.write(chunk, onSent)
        },
        end: () => sink.end(),
        fail: (error) => sink.fail(error),
      }),
    drain: () => body.drain(),
    cancel: () => body.cancel(),
  }
}

/** As fetch fails in Node when a connection ends without an answer. */
export function brokenConnection(): TypeError {
  return new TypeError('fetch failed', { cause: Object.assign(new Error('read ECONNRESET'), { code: 'ECONNRESET' }) })
}
