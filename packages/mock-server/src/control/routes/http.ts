import { messageOf, stringifyJSON } from '@freshread/core/apiserver'
import { KVError, type Clock, type KubeObject } from '@freshread/core'
import type { AuditLog } from '../../apiserver/audit/audit-log.ts'
import type { AuditEvent } from '../../apiserver/audit/event.ts'
import { MAX_BODY_BYTES, type KubeRequest, type KubeResponse } from '../../apiserver/wire/message.ts'
import { WarningRecorder } from '../../apiserver/wire/headers.ts'
import { offeredProtocols } from '../../apiserver/wire/subprotocols.ts'
import { needsAdmin, rejectUnlessAdmin, type AccessControl } from './access.ts'
import { Arguments } from './arguments.ts'
import type { Cluster } from '../../cluster/cluster.ts'
import { clusterRoutes } from './cluster-routes.ts'
import { COMPACT_NAMES, DROP_NAMES, FILTER_NAMES, type Control, type Snapshot } from '../control.ts'
import { FAIL_NAMES, FAIL_NEXT_NAMES, MATCH_NAMES } from '../faults/request-fault.ts'
import { THROTTLE_NAMES } from '../faults/throttle.ts'
import { respondDashboard, type DashboardTarget } from './dashboard-routes.ts'
import type { KeptBody } from '../journal/exchanges.ts'
import { ServerEventStream, type ServerEventSources } from './server-events.ts'
import { JOURNAL_FIELDS, type Journal } from '../journal/journal.ts'

/**
 * The path prefix of the control routes. The host (the HTTP server or MSW adapter) must check the client's address and
 * origin before it serves these routes.
 */
export const CONTROL_PREFIX = '/_freshread/'

/** The parts of a server that the control routes use. */
export interface Controlled extends DashboardTarget, ServerEventSources {
  readonly clock: Clock
  readonly control: Control
  readonly clusterControls: Cluster
  readonly journal: Journal
  readonly audit: AuditLog
  readonly access: AccessControl
  load(
    file: Blob,
    options: { readonly strict: boolean; readonly onWarning: (message: string) => void },
  ): Promise<readonly KubeObject[]>
  dump(resource?: string): Promise<readonly KubeObject[]>
  /** Handles a request without the journal, faults and authorization. */
  handleUnseen(request: KubeRequest): Promise<KubeResponse>
  /** A second API server on the same storage. After a reset, this is a new server. */
  readonly replica: Controlled
  /** Calls `listener` when the server closes. Returns an unsubscribe function. */
  onClose(listener: () => void): () => void
}

/**
 * Serves the methods of {@link Control} and the journal over HTTP, for tests in other languages. Arguments are in the
 * query or in a JSON body. An operation without a result returns the server's new state. Errors are plain text, with
 * status 400, 401, 403, 404, 405 or 413, or 503 while the storage is unreachable.
 */
export function controlOverHttp(server: Controlled): (request: KubeRequest) => Promise<KubeResponse> {
  const snapshots = new Snapshots(server)
  const replicas = new WeakMap<Controlled, (request: KubeRequest) => Promise<KubeResponse>>()
  return async (request) => {
    const name = request.path.slice(CONTROL_PREFIX.length)
    if (name.startsWith(REPLICA)) {
      const path = name.slice(REPLICA.length - 1)
      // Reject nested replica routes. Each replica prefix in the path would create another API server, so one request
      // could create any number of servers.
      if (path.startsWith(CONTROL_PREFIX + REPLICA)) return text(404, 'replica routes cannot be nested')
      const { replica } = server
      if (!path.startsWith(CONTROL_PREFIX)) return replica.handle({ ...request, path })
      return replicas.getOrInsertComputed(replica, () => controlOverHttp(replica))({ ...request, path })
    }
    const rejection = needsAdmin(server.access, name, request)
      ? await rejectUnlessAdmin(server.access, request)
      : undefined
    if (rejection !== undefined)
      return text(rejection, `${request.path} needs admin credentials, such as those in the server's kubeconfig`)
    if (name.startsWith(UNSEEN)) {
      if (request.method !== 'GET') return text(405, 'the unseen route accepts only GET', { allow: 'GET' })
      return server.handleUnseen({ ...request, path: request.path.slice(CONTROL_PREFIX.length + UNSEEN.length - 1) })
    }
    if (name.startsWith(DASHBOARD)) {
      const response = await respondDashboard(server, name.slice(DASHBOARD.length), request)
      if (response !== undefined) return response
    }
    if (name === EVENTS && request.method === 'GET') {
      try {
        new Arguments(request).checkNames(name, NONE)
      } catch (error) {
        return text(400, messageOf(error))
      }
      const headers = { 'content-type': 'application/jsonl', 'cache-control': 'no-store' }
      // A host uses `webSocket` only if the request is a handshake.
      const [protocol] = offeredProtocols(request.headers)
      const body = streamEvents(server)
      return {
        status: 200,
        headers,
        body,
        webSocket: { protocol, messageType: 'text', receive: (data) => body.receive(data) },
      }
    }
    const operation = Object.hasOwn(operations, name) ? operations[name]! : undefined
    if (operation === undefined) return text(404, `no such control operation: ${name}`)
    const [method, names, run] = operation
    if (request.method !== method) return text(405, `control operation ${name} requires ${method}`, { allow: method })
    if ((request.body?.length ?? 0) > MAX_BODY_BYTES)
      return text(413, `the body is longer than ${MAX_BODY_BYTES} bytes`)
    try {
      const warnings = new WarningRecorder()
      // The body of `load` holds objects, so its arguments are only in the query.
      const given = new Arguments(name === 'load' ? { ...request, body: undefined } : request)
      given.checkNames(name, names)
      const result = await run(server, given, { snapshots, request, warnings })
      return {
        status: 200,
        headers: {
          'content-type': 'application/json',
          'cache-control': 'no-store',
          ...(!warnings.isEmpty && { warning: warnings.headers() }),
        },
        body: encoder.encode(`${stringifyJSON(result ?? (await server.control.state()))}\n`),
      }
    } catch (error) {
      return text(error instanceof KVError && error.code === 'unavailable' ? 503 : 400, messageOf(error))
    }
  }
}

/** The prefix of GETs that skip the journal, faults and authorization: `/_freshread/unseen/api/v1/pods`. */
const UNSEEN = 'unseen/'
/** The prefix of the replica's routes: `/_freshread/replica/api/v1/pods`, `/_freshread/replica/_freshread/freeze`. */
const REPLICA = 'replica/'
const DASHBOARD = 'dashboard/'
const EVENTS = 'happenings'

/** Opens a stream of server events, which ends when the server closes. */
function streamEvents(server: Controlled): ServerEventStream {
  const events = new ServerEventStream(server, () => forget())
  const forget = server.onClose(() => events.end())
  return events
}

interface RunContext {
  readonly snapshots: Snapshots
  readonly request: KubeRequest
  readonly warnings: WarningRecorder
}

type Run = (server: Controlled, given: Arguments, context: RunContext) => unknown

type Operation = readonly [method: 'GET' | 'POST', argumentNames: object, run: Run]

const NONE = {}

const AUDIT_FIELDS = {
  verb: true,
  stage: true,
  level: true,
  auditID: true,
  user: true,
  resource: true,
  subresource: true,
  namespace: true,
  name: true,
  code: true,
}

const operations: Readonly<Record<string, Operation>> = {
  state: ['GET', NONE, ({ control }) => control.state()],
  caches: ['GET', NONE, ({ control }) => control.caches()],
  freeze: ['POST', FILTER_NAMES, ({ control }, given) => control.freeze(given.filter())],
  deliver: [
    'POST',
    { n: true, ...FILTER_NAMES },
    ({ control }, given) => control.deliver(given.integer('n'), given.filter()),
  ],
  thaw: ['POST', FILTER_NAMES, ({ control }, given) => control.thaw(given.filter())],
  lag: ['POST', { ms: true, ...FILTER_NAMES }, ({ control }, given) => control.lag(given.needed('ms'), given.filter())],
  compact: [
    'POST',
    COMPACT_NAMES,
    ({ control }, given) => control.compact({ revision: given.integer('revision'), known: given.flag('known') }),
  ],
  restart: ['POST', FILTER_NAMES, ({ control }, given) => control.restart(given.filter())],
  reset: ['POST', NONE, ({ control }) => control.reset()],
  snapshot: ['POST', NONE, (_, __, { snapshots }) => snapshots.take()],
  restore: ['POST', { snapshot: true }, (_, given, { snapshots }) => snapshots.restore(given.text('snapshot'))],
  applyDelayedWrites: ['POST', NONE, async ({ control }) => ({ count: await control.applyDelayedWrites() })],
  failNext: ['POST', { ...FAIL_NEXT_NAMES, ...MATCH_NAMES }, ({ control }, given) => control.failNext(given.fault())],
  fail: ['POST', { ...FAIL_NAMES, ...MATCH_NAMES }, ({ control }, given) => void control.fail(given.fault())],
  schedule: ['POST', { schedule: true }, ({ control }, given) => control.schedule(given.text('schedule') ?? '')],
  latency: [
    'POST',
    { ms: true, match: true, ...MATCH_NAMES },
    ({ control }, given) => control.latency(given.needed('ms'), given.match()),
  ],
  throttle: [
    'POST',
    { ...THROTTLE_NAMES, ...MATCH_NAMES },
    ({ control }, given) => void control.throttle(given.throttle()),
  ],
  clearFaults: ['POST', NONE, ({ control }) => control.clearFaults()],
  dropWatches: ['POST', DROP_NAMES, ({ control }, given) => control.dropWatches(given.dropOptions())],
  journal: ['GET', JOURNAL_FIELDS, ({ journal }, given) => journal.entries((entry) => given.describesRequest(entry))],
  audit: ['GET', AUDIT_FIELDS, ({ audit }, given) => audit.events((event) => given.describes(filterFieldsOf(event)))],
  clearAudit: ['POST', NONE, ({ audit }) => audit.clear()],
  exchange: ['GET', { id: true }, ({ journal }, given) => exchangeOf(journal, given.needed('id'))],
  clearJournal: ['POST', NONE, ({ journal }) => journal.clear()],
  load: ['POST', { strict: true }, load],
  ...Object.fromEntries(
    Object.entries(clusterRoutes).map(([name, [names, run]]): [string, Operation] => [
      `cluster/${name}`,
      ['POST', names, (server, given) => run(server.clusterControls, given)],
    ]),
  ),
  dump: ['GET', FILTER_NAMES, async (server, given) => listOf(await server.dump(given.text('resource')))],
}

/** Lists every public control route as `METHOD path`. The compatibility tests compare this list with a stored copy. */
export function controlRoutes(): string[] {
  const named = Object.entries(operations).map(([name, [method]]) => [method, name])
  const others = [
    ['GET', EVENTS],
    ['GET', `${UNSEEN}*`],
    ['*', `${REPLICA}*`],
  ]
  return [...named, ...others].map(([method, name]) => `${method} ${CONTROL_PREFIX}${name}`)
}

/** Loads the objects in the request body. */
async function load(server: Controlled, given: Arguments, { request, warnings }: RunContext): Promise<object> {
  const strict = given.flag('strict')
  const file = new File([new Uint8Array(request.body ?? [])], 'the request body')
  return listOf(await server.load(file, { strict, onWarning: (message) => warnings.add(message) }))
}

/** The fields by which audit events can be filtered. */
function filterFieldsOf({
  verb,
  stage,
  level,
  auditID,
  user,
  objectRef,
  responseStatus,
}: AuditEvent): Record<keyof typeof AUDIT_FIELDS, unknown> {
  const { resource, subresource, namespace, name } = objectRef ?? {}
  const what = { resource, subresource, namespace, name }
  return { verb, stage, level, auditID, user: user.username, ...what, code: responseStatus?.code }
}

/** Keeps the storage snapshots that HTTP clients take. Each gets a name, which the client later passes to `restore`. */
class Snapshots {
  readonly #server: Controlled
  readonly #taken: Snapshot[] = []

  constructor(server: Controlled) {
    this.#server = server
  }

  take(): { readonly snapshot: string; readonly revision: number } {
    const taken = this.#server.control.snapshot()
    return { snapshot: String(this.#taken.push(taken)), revision: taken.revision }
  }

  async restore(name: string | undefined): Promise<void> {
    if (name === undefined) throw new TypeError('snapshot is missing: pass the name that the snapshot route returned')
    const taken = this.#taken[Number(name) - 1]
    if (taken === undefined) throw new TypeError(`restore: no such snapshot: ${name}`)
    await this.#server.control.restore(taken)
  }
}

/** Returns a recorded request and response, with their bodies in base64. */
function exchangeOf(journal: Journal, id: number): object {
  const kept = journal.exchange(id)
  if (kept === undefined)
    throw new TypeError(
      `exchange: request ${id} was not recorded, or has left the journal; recording needs the option journalBodies`,
    )
  const encode = <T extends { readonly body?: KeptBody }>({ body, ...rest }: T): object => ({
    ...rest,
    ...(body && { body: { base64: body.bytes.toBase64(), size: body.size } }),
  })
  return { request: encode(kept.request), response: encode(kept.response) }
}

/** Wraps objects in a List, which kubectl and `load` can read. */
function listOf(items: readonly KubeObject[]): object {
  return { apiVersion: 'v1', kind: 'List', items }
}

const encoder = new TextEncoder()

function text(status: number, message: string, headers: Record<string, string> = {}): KubeResponse {
  return {
    status,
    headers: { 'content-type': 'text/plain; charset=utf-8', ...headers },
    body: encoder.encode(`${message}\n`),
  }
}
