import { Worker, type ResourceLimits } from 'node:worker_threads'
import { newInternalError, newTimeoutError } from '@freshread/core/apiserver'
import type { Helped, Helper, HelperAnswer } from '../server/pipeline/helper.ts'
import type { UserInfo } from '../apiserver/resources/strategy.ts'
import type { KubeRequest } from '../apiserver/endpoints/wire/message.ts'
import { connectThreads } from './channel.ts'
import type { HelpedCalls, HelperCalls, HelperData } from './helper.ts'
import { hostKV } from './remote-kv.ts'

/** Milliseconds that a request may take; a write is answered 504 before that. */
const LIMIT_MS = 40_000

const RESOURCE_LIMITS: ResourceLimits = {
  // Several times what the largest request needs.
  maxOldGenerationSizeMb: 1024,
  // Large requests make much that is soon of no use.
  maxYoungGenerationSizeMb: 128,
  // Room for walks through 10 000 levels, which is as deep as Go reads.
  stackSizeMb: 256,
}

interface Running {
  readonly calls: ReturnType<typeof connectThreads<HelperCalls, HelpedCalls>>
  readonly end: (error: Error) => void
  /** Requests that it has not answered. */
  open: number
  isRetired: boolean
}

/**
 * A thread that answers requests in place of the server: the server's own goes on answering others meanwhile. It begins
 * with the first request. One that takes all its time or memory ends the thread, and nothing else.
 */
export class HelperThread implements Helper {
  readonly #program: URL
  readonly #options: HelperData['options']
  readonly #helped: Helped
  #running: Running | undefined
  #nextRequest = 1

  /** @param program what the thread runs: it calls {@link help} */
  constructor(program: URL, options: HelperData['options'], helped: Helped) {
    this.#program = program
    this.#options = options
    this.#helped = helped
  }

  async answer({ signal, ...request }: KubeRequest, user: UserInfo): Promise<HelperAnswer> {
    const running = (this.#running ??= this.#start())
    const id = this.#nextRequest++
    const abort = (): void => tell(running.calls.abort.asEvent(id))
    const timer = setTimeout(() => running.end(tooLate()), LIMIT_MS)
    signal.addEventListener('abort', abort)
    running.open++
    try {
      return await running.calls.answer(id, request, user)
    } finally {
      clearTimeout(timer)
      signal.removeEventListener('abort', abort)
      running.open--
      if (running.isRetired && running.open === 0) running.end(new Error('the server began anew'))
    }
  }

  /** Ends when what is under way is answered; later requests get a new thread, which knows nothing of before. */
  retire(): void {
    const running = this.#running
    this.#running = undefined
    if (running === undefined) return
    running.isRetired = true
    if (running.open === 0) running.end(new Error('the server is closed'))
  }

  #start(): Running {
    const kv = this.#helped.kv()
    const workerData: HelperData = { options: this.#options, supportsProgress: kv.supportsProgress }
    const worker = new Worker(this.#program, { workerData, resourceLimits: RESOURCE_LIMITS })
    const host = hostKV(kv, (id, response) => tell(calls.told.asEvent(id, response)))
    const calls = connectThreads<HelperCalls, HelpedCalls>(worker, {
      ...host.calls,
      afterWrite: async ({ group, version, resource }, metadata, deleted) => {
        const found = this.#helped.registry.find(group, version, resource)
        if (found !== undefined) await this.#helped.afterWrite(found, { metadata }, deleted)
      },
    })
    const running: Running = {
      calls,
      open: 0,
      isRetired: false,
      end: (error) => {
        if (this.#running === running) this.#running = undefined
        host.end()
        if (!calls.$closed) calls.$close(error)
        void worker.terminate()
      },
    }
    worker.once('error', (error: NodeJS.ErrnoException) => {
      const isFull = error.code === 'ERR_WORKER_OUT_OF_MEMORY'
      running.end(newInternalError(isFull ? 'the request takes more memory than there is' : error.message))
    })
    worker.once('exit', () => running.end(newInternalError('the request was given up')))
    // Nobody waits for a thread without requests.
    worker.unref()
    return running
  }
}

/** A thread that has ended need not hear of it. */
function tell(sent: Promise<void>): void {
  sent.catch(() => undefined)
}

function tooLate(): Error {
  return newTimeoutError('request did not complete within requested timeout - context deadline exceeded', 0)
}
