import type { BodySink, BodyStream, KubeRequest, KubeResponse } from '../apiserver/wire/message.ts'
import { Hash } from './hash.ts'

/** A call of the code under test. */
export interface CodeCall {
  over: boolean
  error?: unknown
}

/** The abort reason. It is shared, because each new error captures a stack. */
const ended = new DOMException('The program was stopped', 'AbortError')

/** The program under test, from its start until it ends or crashes. */
export class Process {
  readonly #controller = new AbortController()
  /**
   * Aborts when the program ends. The symbol stops `@freshread/client` from treating this signal as a timeout, which
   * would shift the request numbers in stored schedules.
   */
  readonly signal: AbortSignal = Object.defineProperty(this.#controller.signal, Symbol.for('freshread.ownSignal'), {
    value: true,
  })
  /** Hash of the program's requests and responses. It covers only the current call, unless the program is stateful. */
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

/** A request of a program that has not been served yet. */
export interface IncomingRequest {
  readonly process: Process
  readonly request: KubeRequest
  readonly resolve: (response: KubeResponse) => void
  readonly reject: (error: unknown) => void
}

/** Delivers a response, and adds it to the program's hash. */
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
