// What the code of the READMEs and docs/ leaves to its reader: their own objects, functions and kinds.
import type { IncomingMessage, ServerResponse } from 'node:http'
import type { AxiosInstance } from 'axios'
import type { CoreV1Api, KubeConfig } from '@kubernetes/client-node'
import type { Controller, Fetch, FreshReadSession, Informer, KubeObject, ResourceClient } from '@freshread/client'
import type { KubeServer } from '@freshread/mock-server'
import type { InterceptedKubeServer } from '@freshread/mock-server/msw'
import type { RequestHandler } from 'msw'

declare global {
  interface Pod extends KubeObject {
    spec?: { nodeName?: string }
    status?: { phase?: string }
  }

  /** Express' application. */
  const app: { use(middleware: (request: IncomingMessage, response: ServerResponse, next: () => void) => void): void }
  const codeUnderTest: (cluster: string) => Promise<void>
  const controller: Controller<Pod>
  const core: CoreV1Api
  const informer: Informer<Pod>
  const instance: AxiosInstance
  const kube: InterceptedKubeServer
  const kubeConfig: KubeConfig
  const myFetch: Fetch
  const pod: Pod
  const pods: ResourceClient<Pod>
  const readFile: (file: string, encoding: 'utf8') => Promise<string>
  const render: (session: FreshReadSession) => Response
  const request: Request
  const remove: (pod: Pod) => void
  const scale: () => Promise<unknown>
  const server: KubeServer
  const session: FreshReadSession
  const show: (pod: Pod) => void
  const showDashboard: (root: HTMLElement) => Promise<void>
  const signal: AbortSignal
  const startAgain: () => void
  const token: string
  const written: string
  const yours: RequestHandler[]
}
