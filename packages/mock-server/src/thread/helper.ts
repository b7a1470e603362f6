import { parentPort, workerData } from 'node:worker_threads'
import type { KVWatchResponse } from '@freshread/core'
import type { KubeServerOptions } from '../server/options.ts'
import type { HelperAnswer, HelperRequest } from '../server/pipeline/helper.ts'
import type { UserInfo } from '../apiserver/resources/strategy.ts'
import { Server } from '../server/server.ts'
import { readWhole } from '../apiserver/endpoints/wire/body-stream.ts'
import { connectThreads } from './channel.ts'
import { RemoteKV, type KVCalls } from './remote-kv.ts'

/** What a helper's thread is started with. */
export interface HelperData {
  /** Those of the server that it helps, as far as they are plain data. */
  readonly options: Omit<KubeServerOptions, 'storage' | 'clock' | 'user' | 'authorize' | 'webhooks'> & {
    readonly authorize?: 'rbac'
    readonly webhooks?: Readonly<Record<string, string>>
  }
  readonly supportsProgress: boolean
}

/** What a helper is asked. */
export interface HelperCalls {
  /** @param id the caller's number for the request */
  answer(id: number, request: HelperRequest, user: UserInfo): Promise<HelperAnswer>
  /** The client has gone. */
  abort(id: number): void
  told(id: number, response: KVWatchResponse): void
}

/** What a helper asks: the storage, and that what follows a write be done. */
export interface HelpedCalls extends KVCalls {
  afterWrite(
    resource: { readonly group: string; readonly version: string; readonly resource: string },
    metadata: object,
    deleted: boolean,
  ): Promise<void>
}

/** Makes this thread answer requests for the server that has started it, on that one's storage. */
export function help(): void {
  const { options, supportsProgress } = workerData as HelperData
  const aborts = new Map<number, AbortController>()
  const helped = connectThreads<HelpedCalls, HelperCalls>(parentPort!, {
    answer: async (id, request, user) => {
      const abort = new AbortController()
      aborts.set(id, abort)
      try {
        const { response, ...answer } = await server.help({ ...request, signal: abort.signal }, user)
        const { body } = response
        const whole = body === undefined || ArrayBuffer.isView(body) ? body : await readWhole(body)
        return { ...answer, response: { ...response, body: whole } }
      } finally {
        aborts.delete(id)
      }
    },
    abort: (id) => aborts.get(id)?.abort(),
    told: (id, response) => kv.told(id, response),
  })
  const kv = new RemoteKV(helped, supportsProgress)
  const server = new Server(
    { ...options, storage: kv },
    {
      helps: async ({ group, version, resource }, { metadata }, deleted) => {
        const { name, namespace, deletionTimestamp } = metadata
        await helped.afterWrite({ group, version, resource }, { name, namespace, deletionTimestamp }, deleted)
      },
    },
  )
}
