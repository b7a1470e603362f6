// The messages between `mock-cluster.ts` and the thread that runs the mock server.
import type { KubeObject } from '@freshread/client'
import type { Control } from '@freshread/mock-server'

/** The calls that the client's thread can make. */
export interface Commands {
  /** Replaces the server with an empty one. */
  start(): Promise<void>
  stop(): Promise<void>
  load(objects: readonly KubeObject[]): Promise<void>
  control<Name extends 'freeze' | 'lag' | 'fail' | 'latency' | 'throttle'>(
    name: Name,
    ...args: Parameters<Control[Name]>
  ): void
  outage(): void
  /** Ends every fault except a lag, under which the waiting callers still get their events one by one. */
  recover(): Promise<void>
  etcdLists(): readonly number[]
  /** Also serves HTTP/2 on a port, and returns the kubeconfig. */
  listen(): Promise<string>
}

export type ToServer = { readonly id: number } & (
  | { readonly type: 'command'; readonly name: keyof Commands; readonly args: readonly unknown[] }
  | { readonly type: 'request'; readonly url: string; readonly init: RequestInit }
  | { readonly type: 'abort' }
)

export interface ResponseHead {
  readonly status: number
  readonly headers: [string, string][]
  /** The whole body. A watch has none, because chunks follow. */
  readonly body: string | undefined
}

export type ToClient = { readonly id: number } & (
  | { readonly type: 'result'; readonly value: unknown }
  | { readonly type: 'chunk'; readonly chunk: string }
  | { readonly type: 'end' }
  | { readonly type: 'error'; readonly message: string; readonly code: string | undefined }
)

/** The server advances its clock to `now`, and handles the messages. */
export interface Step {
  readonly now: number
  readonly messages: readonly ToServer[]
}

export interface StepResult {
  /** The time of the server's next timer. */
  readonly nextAt: number
  readonly messages: readonly ToClient[]
}
