// Simulates the API server's connection to a pod's node. Each new request reads the Node's status from storage, so
// requests fail as soon as a test has awaited `failNode()`. An open stream ends when the runtime's `nextFailure` signal
// aborts.
import { isNodeUnreachable, type NodeRuntime, type PodRef } from '../../node-runtime.ts'
import type { RequestScope } from '../../request/scope.ts'
import { fieldsAt, listAt, numberAt, stringAt } from '../../resources/fields.ts'
import type { KubeResponse } from '../../wire/message.ts'
import { ProducedBody } from './produced-body.ts'

const DEFAULT_KUBELET_PORT = 10_250

export interface NodeConnection {
  readonly kubeletAddress: string
  /** Aborts when the node fails. Already aborted if the node is unreachable. */
  readonly lost: AbortSignal
}

export async function connectToNode(
  { host }: RequestScope,
  runtime: NodeRuntime,
  { nodeName }: PodRef,
): Promise<NodeConnection> {
  const node = await host.lookup('', 'nodes', '', nodeName)
  const status = fieldsAt(node, 'status')
  const internalIP = listAt(status, 'addresses').find(({ type }) => type === 'InternalIP')
  const port = numberAt(fieldsAt(fieldsAt(status, 'daemonEndpoints'), 'kubeletEndpoint'), 'Port')
  return {
    kubeletAddress: joinHostPort(stringAt(internalIP, 'address') || nodeName, port || DEFAULT_KUBELET_PORT),
    lost: isNodeUnreachable(status) ? AbortSignal.abort() : runtime.nextFailure(nodeName),
  }
}

export function joinHostPort(host: string, port: number): string {
  return `${host.includes(':') ? `[${host}]` : host}:${port}`
}

/** Go's message for a connection to a machine that is down. */
export function noRouteTo(address: string): string {
  return `dial tcp ${address}: connect: no route to host`
}

/**
 * Calls `serve` to upgrade the connection, and breaks the connection if the node later fails. Throws if the node is
 * already unreachable (`pkg/util/proxy: UpgradeAwareHandler`).
 */
export function upgradeThrough({ kubeletAddress, lost }: NodeConnection, serve: () => KubeResponse): KubeResponse {
  if (lost.aborted) throw new Error(`error dialing backend: ${noRouteTo(kubeletAddress)}`)
  const response = serve()
  const { body } = response
  if (body instanceof ProducedBody) body.failOn(lost, 'The node is unreachable')
  return response
}
