/*
 * Admission of `exec`, `attach`, `portforward` and `proxy` (`apiserver: pkg/endpoints/handlers: ConnectResource`). The
 * object that webhooks and policies receive is the request's options, such as PodExecOptions. Admission runs before the
 * pod, Service or node is looked up.
 */
import type { KubeObject } from '@freshread/core'
import { firstValue, percentDecode, queryBoolean } from '../wire/query.ts'
import { queryPorts } from '../wire/query-ports.ts'
import { stringAt, type Fields } from '../resources/fields.ts'
import type { RequestScope } from '../request/scope.ts'
import type { Write } from './attributes.ts'
import { admit, validateAdmission } from './chain.ts'
import { decodeOptions } from './connect-decoding.ts'

/** Reads one subresource's options from a request, and writes mutated options back to the request. */
interface ConnectOptions {
  /** The middle part of the options' kind, such as `Exec` in PodExecOptions. */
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
      const ports = queryPorts(query)
      return ports.length === 0 ? {} : { ports }
    },
    write: inQuery(['ports']),
  },
  proxy: {
    name: 'Proxy',
    read(scope) {
      const path = proxyPath(scope)
      return path === '' ? {} : { path }
    },
    write(scope, options) {
      const path = stringAt(options, 'path')
      // Decoding a path loses escapes such as %2F and %ff, so keep the original request if admission left the path unchanged.
      if (path === proxyPath(scope)) return scope
      const { request } = scope
      const rest = path === '' ? '' : escapePath(path).replace(/^\/?/, '/')
      return { ...scope, request: { ...request, path: `${PROXY_PREFIX.exec(request.path)?.[0]}${rest}` } }
    },
  },
}

/**
 * Runs admission on a CONNECT request, and returns the request with any mutations applied. Throws if the request is
 * denied.
 */
export async function admitConnect(scope: RequestScope): Promise<RequestScope> {
  const { name, read, write } = OPTIONS[scope.subresource!.name]!
  const kind = `${scope.resource.kind}${name}Options`
  const resource = { ...scope.resource, kind }
  const view: RequestScope = {
    ...scope,
    admission: { resource, show: (object) => object, decode: (value, mode) => decodeOptions(resource, value, mode) },
  }
  const connect: Omit<Write, 'object'> = { operation: 'CONNECT', current: undefined, dryRun: false }
  // The options lack the `metadata` of a KubeObject. The cast is safe, because no plugin reads metadata on CONNECT.
  const requested: KubeObject = { kind, apiVersion: 'v1', ...read(scope) } as never
  const object = await admit(view, { ...connect, object: requested })
  await validateAdmission(view, { ...connect, object })
  return object === requested ? scope : write(scope, object)
}

function streamOptions({ query }: RequestScope): Fields {
  const flags = FLAGS.filter((flag) => queryBoolean(query, flag)).map((flag) => [flag, true] as const)
  const container = firstValue(query, 'container')
  return { ...Object.fromEntries(flags), ...(container && { container }) }
}

function proxyPath({ request }: RequestScope): string {
  return percentDecode(request.path.replace(PROXY_PREFIX, '')) ?? ''
}

/** Escapes each segment as Go does (`net/url: URL.EscapedPath`), which covers more characters than `encodeURI`. */
function escapePath(path: string): string {
  const escape = (character: string): string => `%${character.charCodeAt(0).toString(16).toUpperCase()}`
  return encodeURI(path.toWellFormed()).replaceAll(/[?#!'()*]/g, escape)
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
