import type { BodySink, BodyStream, KubeRequest, KubeResponse } from '../apiserver/wire/message.ts'
import { Hash } from './hash.ts'

/** A call of the code under test. */
export interface CodeCall {
  over: boolean
  error?: unknown
}

/** The abort reason of a stopped program. All runs share this one error, to avoid capturing a stack trace in each run. */
const ended = new DOMException('The program was stopped', 'AbortError')

/** The program under test, from its start until it ends or crashes. */
export class Process {
  readonly #controller = new AbortController()
  /**
   * Aborts when the program ends.
   *
   * `@freshread/client` assumes that a caller's signal may be a timeout, unless the signal has this symbol. The client
   * would then send different requests, and the request numbers in saved schedules would no longer match.
   */
  readonly signal: AbortSignal = Object.defineProperty(this.#controller.signal, Symbol.for('freshread.ownSignal'), {
    value: true,
  })
  /**
   * A hash of the program's requests and responses, which represents the program's state. It is reset before each call
   * of `run`, unless the program is stateful or still has a timer, a request or a watch open.
   */
  hash: Hash = new Hash()
  /** Whether the program keeps state between calls. */
  isStateful = false
  requests = 0
  calls = 0
  call: CodeCall | undefined

  get over(): boolean {
    return this.signal.aborted
  }

  end(): void {
    this.#controller.abort(ended)
  }
}

/** A request that the program has sent, and that is waiting to be served. */
export interface IncomingRequest {
  readonly process: Process
  readonly request: KubeRequest
  readonly resolve: (response: KubeResponse) => void
  readonly reject: (error: unknown) => void
}

/** Delivers a response to the program, and adds the status and body to the program's hash. */
export function deliver({ process, resolve }: IncomingRequest, response: KubeResponse): void {
  process.hash.count(response.status)
  const { body } = response
  if (body !== undefined && 'start' in body) resolve({ ...response, body: hashed(body, process.hash) })
  else {
    if (body !== undefined) process.hash.add(body)
    resolve(response)
  }
}

function hashed(body: BodyStream, hash: Hash): BodyStream {
  return {
    start: (sink: BodySink) =>
      body.start({
        write: (chunk, onSent) => {
          hash.add(chunk)
          return sink.write(chunk, onSent)
        },
        end: () => sink.end(),
        fail: (error) => sink.fail(error),
      }),
    drain: () => body.drain(),
    cancel: () => body.cancel(),
  }
}
