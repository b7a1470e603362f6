import { existsSync, readFileSync } from 'node:fs'
import { isIPv6 } from 'node:net'
import { join } from 'node:path'
import { isLoopback } from '../http/address.ts'
import type { Kubeconfig } from './types.ts'

const SERVICE_ACCOUNT_DIRECTORY = '/var/run/secrets/kubernetes.io/serviceaccount'

/** On loopback, these are the ports of a `kubectl proxy` sidecar. */
const PLAIN_HTTP_PORTS = ['80', '8001', '8080']

/** The pod's service account as a kubeconfig, or `undefined` outside a pod. */
export function inClusterKubeconfig(directory: string = SERVICE_ACCOUNT_DIRECTORY): Kubeconfig | undefined {
  const { KUBERNETES_SERVICE_HOST: host, KUBERNETES_SERVICE_PORT: port = '443' } = process.env
  if (!host) return undefined
  const address = `${isIPv6(host) ? `[${host}]` : host}:${port}`
  const isSidecar = PLAIN_HTTP_PORTS.includes(port) && isLoopback(new URL(`http://${address}`))
  const server = `${isSidecar ? 'http' : 'https'}://${address}`
  const [caFile, namespaceFile] = [join(directory, 'ca.crt'), join(directory, 'namespace')]
  const namespace = existsSync(namespaceFile) ? readFileSync(namespaceFile, 'utf8') : ''
  const entry = { name: 'inClusterContext', file: directory }
  return {
    currentContext: entry.name,
    clusters: [{ ...entry, value: { server, ...(existsSync(caFile) && { 'certificate-authority': caFile }) } }],
    users: [{ ...entry, value: { tokenFile: join(directory, 'token') } }],
    contexts: [{ ...entry, value: { cluster: entry.name, user: entry.name, namespace } }],
  }
}
