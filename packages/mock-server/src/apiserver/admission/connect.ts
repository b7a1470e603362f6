/*
 * Admission of `exec`, `attach`, `portforward` and `proxy` (`apiserver: pkg/endpoints/handlers: ConnectResource`).
 * Webhooks and policies see the request's options as the object, before the pod, Service or node is looked up.
 */
import type { KubeObject } from '@freshread/core'
import { firstValue, percentDecode, queryBoolean } from '../endpoints/wire/query.ts'
import type { Fields } from '../resources/fields.ts'
import type { RequestScope } from '../scope.ts'
import type { Write } from './attributes.ts'
import { admit, validateAdmission } from './chain.ts'

/** Converts between a request and the options of one subresource. */
interface ConnectOptions {
  /** The kind, without its resource: `Exec` for PodExecOptions. */
  readonly name: string
  readonly read: (scope: RequestScope) => Fields
  readonly write: (scope: RequestScope, options: Fields) => RequestScope
}

const FLAGS = ['stdin', 'stdout', 'stderr', 'tty']
const PROXY_PREFIX = /^\/api\/v1\/(?:namespaces\/[^/]+\/)?[^/]+\/[^/]+\/proxy/

const OPTIONS: Readonly<Record<string, ConnectOptions>> = {
  attach: { name: 'Attach', read: streamOptions, write: inQuery([...FLAGS, 'container']) },
  exec: {
    name: 'Exec',
    read: (scope) => ({ ...streamOptions(scope), command: scope.query.get('command')?.slice() ?? null }),
    write: inQuery([...FLAGS, 'container', 'command']),
  },
  portforward: {
    name: 'PortForward',
    read({ query }) {
      const ports = query.get('ports')?.flatMap((list) => list.split(',').map(Number))
      return ports === undefined ? {} : { ports }
    },
    write: inQuery(['ports']),
  },
  proxy: {
    name: 'Proxy',
    read({ request }) {
      const path = percentDecode(request.path.replace(PROXY_PREFIX, ''))
      return path ? { path } : {}
    },
    write({ request, ...scope }, { path }) {
      const rest = typeof path === 'string' ? encodeURI(path).replace(/^\/?/, '/') : ''
      return { ...scope, request: { ...request, path: `${PROXY_PREFIX.exec(request.path)?.[0]}${rest}` } }
    },
  },
}

/** Returns the request as mutating webhooks have changed it. Throws the error of a webhook or policy that denies it. */
export async function admitConnect(scope: RequestScope): Promise<RequestScope> {
  const { name, read, write } = OPTIONS[scope.subresource!.name]!
  const kind = `${scope.resource.kind}${name}Options`
  // Options have no metadata, and the plugins that handle CONNECT read none.
  const optionsOf = (request: RequestScope): KubeObject => ({ kind, apiVersion: 'v1', ...read(request) }) as never
  const decode = (value: unknown): KubeObject => optionsOf(write(scope, Object(value) as Fields))
  const view: RequestScope = {
    ...scope,
    admission: { resource: { ...scope.resource, kind }, show: (object) => object, decode },
  }
  const connect: Omit<Write, 'object'> = { operation: 'CONNECT', current: undefined, dryRun: false }
  const requested = optionsOf(scope)
  const object = await admit(view, { ...connect, object: requested })
  await validateAdmission(view, { ...connect, object })
  return object === requested ? scope : write(scope, object)
}

function streamOptions({ query }: RequestScope): Fields {
  const flags = FLAGS.filter((flag) => queryBoolean(query, flag)).map((flag) => [flag, true] as const)
  const container = firstValue(query, 'container')
  return { ...Object.fromEntries(flags), ...(container && { container }) }
}

function inQuery(fields: readonly string[]): ConnectOptions['write'] {
  return (scope, options) => {
    const query = new Map(scope.query)
    for (const field of fields) {
      const values = [options[field] ?? []].flat().map(String)
      if (values.length > 0) query.set(field, values)
      else query.delete(field)
    }
    return { ...scope, query }
  }
}
