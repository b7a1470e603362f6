// The mock server behind a gateway, on a fake clock. The gateway records each request that a client sends.
import type { Clock } from '@freshread/client'
import type { KubeServer } from '@freshread/mock-server'
import { delay } from '../../../packages/client/src/lib/clock.ts'
import { abortable } from '../../../packages/client/src/lib/deadline.ts'
import type { Fetch } from '../wiring/transports.ts'
import { PROBE_NAME, idOf } from './workload.ts'

/** How an outage appears to clients. With `silence`, a request hangs until the outage ends, and then gets a 504. */
export const SYMPTOMS = ['502', 'silence'] as const

export interface Interruption {
  readonly symptom: (typeof SYMPTOMS)[number]
  /** Requests still reach the server, and only their responses are lost. */
  readonly isForwarded: boolean
  readonly from: number
  readonly until: number
}

export interface SentRequest {
  readonly sentAt: number
  readonly isProbe: boolean
  /** For a write, the ID of the call that sent it. */
  readonly writer: string | undefined
  isInterrupted: boolean
}

export class Gateway {
  readonly requests: SentRequest[] = []
  interruption: Interruption | undefined
  readonly #clock: Clock
  readonly #kube: KubeServer
  readonly #latencyMs: number

  constructor(clock: Clock, kube: KubeServer, latencyMs: number) {
    this.#clock = clock
    this.#kube = kube
    this.#latencyMs = latencyMs
  }

  /** An abort rejects the caller's promise, but the request is still processed. */
  readonly fetch: Fetch = (input, init) => {
    const request = new Request(input, init)
    return abortable(this.#handle(request), request.signal)
  }

  async #handle(request: Request): Promise<Response> {
    const { method, url, headers } = request
    const body = (await request.text()) || null
    const sent: SentRequest = {
      sentAt: this.#clock.now(),
      isProbe: method === 'GET' && url.endsWith(`/${PROBE_NAME}`),
      writer: body ? idOf(body) : undefined,
      isInterrupted: false,
    }
    this.requests.push(sent)
    await delay(this.#clock, this.#latencyMs / 2)
    const { interruption } = this
    const now = this.#clock.now()
    const forward = (): Promise<Response> => this.#kube.fetch(url, { method, headers, body })
    sent.isInterrupted = !!interruption && interruption.from <= now && now < interruption.until
    const response = await (sent.isInterrupted ? this.#fail(interruption!, forward) : forward())
    await delay(this.#clock, this.#latencyMs / 2)
    return response
  }

  async #fail({ symptom, isForwarded, until }: Interruption, forward: () => Promise<Response>): Promise<Response> {
    if (isForwarded) await (await forward()).text()
    if (symptom === '502') return new Response('Bad Gateway', { status: 502 })
    await delay(this.#clock, until - this.#clock.now())
    return new Response('Gateway Timeout', { status: 504 })
  }
}
