import { goQuote, newBadRequest, newServiceUnavailable } from '@freshread/core/apiserver'
import { admitConnect } from '../../admission/connect.ts'
import { fieldsAt, listAt, numberAt, stringAt, stringsAt, type Fields } from '../../resources/fields.ts'
import type { RequestScope, VerbResult } from '../../request/scope.ts'
import type { ProxyTarget } from '../streams/proxy-request.ts'
import { podRef, readParent, refuseDryRun } from './pod-target.ts'

/** Serves the `proxy` subresource of pods, services and nodes. Only the pods of a simulated cluster can be reached. */
export async function proxy(requested: RequestScope): Promise<VerbResult> {
  refuseDryRun(requested)
  const scope = await admitConnect(requested)
  const { resource } = scope.resource
  const id = splitSchemeNamePort(scope.name)
  if (id === undefined) throw newBadRequest(`invalid ${resource.slice(0, -1)} request ${goQuote(scope.name)}`)
  const isService = resource === 'services'
  const target = await (isService ? serviceTarget : podTarget)({ ...scope, name: id.name }, id.port)
  const runtime = await scope.host.nodeRuntime?.()
  if (target === undefined || runtime === undefined) {
    throw isService
      ? newServiceUnavailable(`no endpoints available for service ${goQuote(id.name)}`)
      : newBadRequest('address not allowed')
  }
  const { proxyRequest } = await import('../streams/proxy-request.ts')
  return { type: 'stream', response: await proxyRequest(scope, runtime, target) }
}

/**
 * Parses `name`, `name:port` or `scheme:name:port`. Returns `undefined` for any other form
 * (`pkg/util/net/port_split.go: SplitSchemeNamePort`).
 */
function splitSchemeNamePort(id: string): { name: string; port: string } | undefined {
  const parts = id.split(':')
  if (parts.length > 3 || (parts.length === 3 && !['', 'http', 'https'].includes(parts[0]!))) return undefined
  const [name = '', port = ''] = parts.length === 3 ? parts.slice(1) : parts
  return name === '' ? undefined : { name, port }
}

/**
 * Returns the pod's IP and the port to proxy to, or `undefined` if the pod has no IP. The port defaults to the first
 * declared container port, or else 80 (`pkg/registry/core/pod: ResourceLocation`).
 */
async function podTarget(scope: RequestScope, port: string): Promise<ProxyTarget | undefined> {
  const pod = await readParent(scope)
  const ip = stringAt(fieldsAt(pod, 'status'), 'podIP')
  if (ip === '') return undefined
  if (!/^\d*$/.test(port)) throw newBadRequest(`invalid port ${goQuote(port)}: the port of a pod must be a number`)
  const [declared] = listAt(fieldsAt(pod, 'spec'), 'containers').flatMap((container) => listAt(container, 'ports'))
  return { pod: podRef(pod), ip, port: port === '' ? (numberAt(declared, 'containerPort') ?? 80) : Number(port) }
}

/**
 * Returns the Service's first ready endpoint as the proxy target. Upstream picks a random one
 * (`pkg/registry/core/service: ResourceLocation`).
 */
async function serviceTarget(scope: RequestScope, requestedPort: string): Promise<ProxyTarget | undefined> {
  const portName = await servicePortName(scope, requestedPort)
  for (const slice of await scope.host.lookupAll('discovery.k8s.io', 'endpointslices', scope.namespace)) {
    if (slice.metadata.labels?.['kubernetes.io/service-name'] !== scope.name) continue
    const named = listAt(slice, 'ports').find((one) => stringAt(one, 'name') === portName)
    const port = numberAt(named, 'port')
    if (port === undefined) continue
    for (const endpoint of listAt(slice, 'endpoints')) {
      const target = await endpointTarget(scope, endpoint, port)
      if (target !== undefined) return target
    }
  }
  return undefined
}

async function endpointTarget(scope: RequestScope, endpoint: Fields, port: number): Promise<ProxyTarget | undefined> {
  const name = stringAt(fieldsAt(endpoint, 'targetRef'), 'name')
  if (name === '' || fieldsAt(endpoint, 'conditions')?.['ready'] === false) return undefined
  const pod = await scope.host.lookup('', 'pods', scope.namespace, name)
  return pod && { pod: podRef(pod), ip: stringsAt(endpoint, 'addresses')[0]!, port }
}

/** Returns the name of a service port. A port number is looked up in the Service, and a name is returned unchanged. */
async function servicePortName(scope: RequestScope, port: string): Promise<string> {
  if (!/^[+-]?\d+$/.test(port)) return port
  const found = listAt(fieldsAt(await readParent(scope), 'spec'), 'ports').find((one) => one['port'] === Number(port))
  if (found !== undefined) return stringAt(found, 'name')
  throw newServiceUnavailable(`no service port ${Number(port)} found for service ${goQuote(scope.name)}`)
}
