import type { BodySink, BodyStream, KubeRequest, KubeResponse } from '../../apiserver/wire/message.ts'
import { Hash } from '../hash.ts'

/**
 * The status of one call of the user's `run` function: whether the call has finished, and the error if it threw.
 */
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
   * A hash of the requests and responses of the program under test. Equal hashes are taken to mean equal program state.
   *
   * Each call of the user's `run` function starts with a new hash, unless state may survive from the previous call.
   * State may survive if `isStateful` is set, or if a timer, request or watch is still open.
   */
  hash: Hash = new Hash()
  /** Whether the user's `run` function keeps state between calls. Set when that function reads `RunContext.call`. */
  isStateful = false
  requests = 0
  calls = 0
  call: CodeCall | undefined

  constructor() {
    releaseActionKeys()
  }

  get over(): boolean {
    return this.signal.aborted
  }

  end(): void {
    this.#controller.abort(ended)
    releaseActionKeys()
  }
}

/** The requests of a killed program never end, so its actions would hold their keys of the client's `runAction` forever. */
function releaseActionKeys(): void {
  for (const key of Object.getOwnPropertySymbols(globalThis)) {
    if (key.description?.startsWith('freshread.actions.')) Reflect.deleteProperty(globalThis, key)
  }
}

/** A request that the program has sent, and that is waiting to be served. */
export interface IncomingRequest {
  readonly process: Process
  readonly request: KubeRequest
  /** Set if the signal had aborted before the program sent the request. */
  readonly isUnsent?: true
  readonly resolve: (response: KubeResponse) => void
  readonly reject: (error: unknown) => void
}

/**
 * Delivers a response to the program under test. Also adds the status and body to {@link Process.hash}, because they
 * affect what the program does next.
 */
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
