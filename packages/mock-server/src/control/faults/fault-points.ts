import type { StatusError } from '@freshread/core'
import {
  newResourceExpired,
  newServiceUnavailable,
  newTimeoutError,
  newTooLargeResourceVersionError,
  newTooManyRequests,
} from '@freshread/core/apiserver'
import { builtInResources } from '../../apiserver/registry/catalogue.ts'
import type { BodySink, KubeRequest, KubeResponse } from '../../apiserver/wire/message.ts'
import { firstValue, parseQuery } from '../../apiserver/wire/query.ts'
import type { RequestInfo } from '../../apiserver/wire/request-info.ts'
import { discard, SERVED, type Fate } from './fate.ts'

/**
 * A kind of fault that a Kubernetes client can encounter.
 *
 * "The program" below is the code under test.
 *
 * The `late` fault reorders the program's timers. It respects the only ordering rule that Node and browsers guarantee: a
 * timer never fires before one that was set earlier with an equal or shorter delay.
 */
export type Fault =
  /** All caches, or those of one resource, stop updating and later catch up. */
  | 'stale'
  /** Another replica, which has missed the latest writes, serves a read. */
  | 'replica'
  /** The server restarts: watches end and caches relist. */
  | 'restart'
  /** The program is killed between two of its requests, and started again. */
  | 'crash'
  /** Another client changes, creates or deletes the object first. */
  | 'conflict'
  /** A read gets 504 `ResourceVersionTooLarge`, or 429. */
  | 'notYet'
  /** A watch, or the request for a later page of a list, gets 410. */
  | 'tooOld'
  /** A request gets 503. */
  | 'unavailable'
  /** The connection breaks before a request takes effect, or after. */
  | 'lost'
  /** Open watches end normally, as if they had timed out. */
  | 'watchEnd'
  /** A response is delayed until after the program's next timer. */
  | 'slow'
  /** The program is busy when a timer is due, so a different timer fires first. */
  | 'late'
  /** Requests for a new CRD's resource get 404 until the CRD is established, and 429 while its watch cache starts. */
  | 'cold'
  /** Opt-in: a write gets 504, whether or not it was stored. */
  | 'gatewayTimeout'
  /** Opt-in: a request gets no response, whether or not it took effect. Its connection breaks after 125 seconds. */
  | 'silent'
  /** Opt-in: a write fails for its caller, but takes effect before a later request, or when the program is idle. */
  | 'delayedWrite'
  /** Opt-in: a gateway sends a PUT or DELETE twice, and the caller gets the second response. */
  | 'repeatedWrite'

/** The cluster operations that faults use. */
export interface Stage {
  /** The newest resourceVersion that any cache has reached. */
  readonly revision: number
  /** Freezes one resource's cache, or all caches. */
  freeze(resource?: string): void
  thaw(): void
  restart(): Promise<void>
  /** Turns on the delays of the `coldCaches` option. */
  makeCold(): void
  /** Ends open watches normally, as if they had timed out. */
  endWatches(): void
  /** Serves a request that a fault sends itself, such as another client's conflicting write. */
  handle(request: KubeRequest): Promise<KubeResponse>
  /** Encodes an error as the response to `request`. */
  refuse(request: KubeRequest, error: Error): KubeResponse
}

/** A {@link Stage} with the state that decides which faults can have an effect. */
export interface ObservableStage extends Stage {
  /** Whether any cache is frozen. */
  readonly frozen: boolean
  /** Whether a frozen cache has missed a change. */
  readonly behind: boolean
  /** The number of open client watches. */
  readonly openWatches: number
  /** The resources whose cache is in use. */
  readonly resources: readonly string[]
}

/** A request from the code under test that is about to be served. */
export interface RequestPoint {
  readonly request: KubeRequest
  readonly info: RequestInfo
  readonly world: Stage
  /** How many requests the program has made since it was started. */
  readonly before: number
  /** The actors (callbacks that play other clients) that have not run yet, by name. */
  readonly others: ReadonlyMap<string, () => unknown>
}

/** A {@link RequestPoint} with the state that decides which faults are possible. */
export interface SearchPoint extends RequestPoint {
  readonly world: ObservableStage
  /**
   * The `replica` fault serves a read from a second server, whose caches were frozen at an earlier request. This field
   * lists the candidates for that earlier request, by number. A freeze at any of them makes the second server miss a write.
   */
  readonly replicaFreezePoints: readonly number[]
  /** Milliseconds until the earliest pending timer of the code under test is due, or `undefined` if none is pending. */
  readonly nextTimer: number | undefined
  /** The number of writes that have yet to take effect. */
  readonly delayedWrites: number
}

/** The fate that a schedule's event gives to a request, with the details that only schedules need. */
export interface Outcome extends Fate {
  /** The program is killed before it sends the request. */
  readonly killed?: true
  readonly by?: 'replica'
  /** The server handles `request` in place of the original, and `amend` changes the response before the client receives it. */
  readonly rewrite?: { readonly request: KubeRequest; readonly amend: (response: KubeResponse) => KubeResponse }
}

/**
 * One type of schedule event: a fault or another action that can occur just before a request is served. In this file,
 * "event" means a schedule event, not a Kubernetes Event or a watch event.
 */
export interface FaultPoint {
  /**
   * The kind of fault that this event injects. Undefined for an event that is not a fault, such as running another
   * simulated client. The option `schedules.faults` of `explore()` selects only faults, so it cannot turn such an
   * event off.
   */
  readonly fault: Fault | undefined
  /** The text that describes the event in a trace. */
  readonly description: string
  /** Whether the event can have an effect at this request. */
  possible(at: SearchPoint): boolean
  /** The suffixes that a schedule can append to the event's name, such as `pods` in `stale pods`. Default: `suffixes`. */
  variants?(at: SearchPoint): readonly string[]
  /** The description of each valid suffix other than the empty one, if the suffixes are the same at every request. */
  readonly suffixes?: Readonly<Record<string, string>>
  /** Applies the event's change to the cluster, before the request is served. */
  apply?(at: RequestPoint, variant: string): unknown
  outcome?(at: RequestPoint, variant: string): Outcome
}

/** kube-apiserver's default `--request-timeout`. */
export const requestTimeoutMs = 60_000

/** A silence outlasts the 120 s timeout of a `KubeClient`, even if that timer fires late. */
const SILENCE = { isExplicit: true, reply: 'silent', delayMs: 125_000 } as const

const READS: ReadonlySet<string> = new Set(['get', 'list', 'watch'])
const isRead = ({ info }: RequestPoint): boolean => info.isResourceRequest && READS.has(info.verb)
const isWrite = ({ info }: RequestPoint): boolean => info.isResourceRequest && !READS.has(info.verb)
const isRepeatable = (at: RequestPoint): boolean => isWrite(at) && ['PUT', 'DELETE'].includes(at.request.method)
const version = ({ request }: RequestPoint): string => firstValue(parseQuery(request.query), 'resourceVersion') ?? ''

/** All types of schedule event, by name. Do not rename them, because users store schedules that contain these names. */
export const faultPoints: Readonly<Record<string, FaultPoint>> = {
  stale: {
    fault: 'stale',
    description: 'the caches stop updating',
    // A freeze has no effect until the next write. So try a freeze only before a write, or while another simulated
    // client has yet to run and might write.
    possible: (at) => !at.world.frozen && (isWrite(at) || at.others.size > 0),
    variants: ({ world: { resources } }) => (resources.length > 1 ? ['', ...resources] : ['']),
    apply: ({ world }, resource) => world.freeze(resource === '' ? undefined : resource),
  },
  fresh: {
    fault: 'stale',
    description: 'the caches catch up',
    possible: ({ world }) => world.behind,
    apply: ({ world }) => world.thaw(),
  },
  replica: {
    fault: 'replica',
    // Do not reword this description or that of the `other` event. Tests in examples/explore match both strings in a
    // trace, and the versions of those tests in release 3ce9822 must keep working.
    description: 'another replica answers, frozen since request',
    possible: (at) => isRead(at) && at.replicaFreezePoints.length > 0,
    variants: ({ replicaFreezePoints }) => replicaFreezePoints.map(String),
    outcome: () => ({ ...SERVED, by: 'replica' }),
  },
  restart: {
    fault: 'restart',
    description: 'the server restarts',
    possible: ({ world }) => world.behind || world.openWatches > 0,
    apply: ({ world }) => world.restart(),
  },
  crash: {
    fault: 'crash',
    description: 'the program is killed before this request',
    possible: ({ before }) => before > 0,
    outcome: () => ({ effect: 'none', reply: 'broken', killed: true }),
  },
  conflict: {
    fault: 'conflict',
    description: 'another client writes first',
    possible: (at) => isWrite(at) && conflictingWrite(at) !== undefined,
    apply: (at) => {
      // A replayed schedule can place this event at a request that cannot conflict. `write` is then undefined.
      const write = conflictingWrite(at)
      return write && at.world.handle(write)
    },
  },
  notYet: {
    fault: 'notYet',
    description: 'the cache is not ready',
    possible: (at) => isRead(at) && at.info.verb !== 'watch',
    outcome: (at) => {
      const requested = version(at)
      const error =
        requested === '' || requested === '0'
          ? newTooManyRequests('storage is (re)initializing', 1)
          : newTooLargeResourceVersionError(BigInt(requested), at.world.revision, 1)
      return { effect: 'none', reply: at.world.refuse(at.request, error) }
    },
  },
  tooOld: {
    fault: 'tooOld',
    description: 'the resourceVersion has expired',
    possible: ({ info, request }) =>
      info.verb === 'watch' ||
      (info.verb === 'list' && /(^|&)(continue=.|resourceVersionMatch=Exact)/.test(request.query)),
    outcome: (at) => {
      const { info, request, world } = at
      if (info.verb === 'watch') {
        const message = `too old resource version: ${version(at) || '0'} (${world.revision})`
        const amend = (response: KubeResponse): KubeResponse => failWatch(response, newResourceExpired(message))
        return { ...SERVED, rewrite: { request: atAnyVersion(request), amend } }
      }
      const error = newResourceExpired('The resourceVersion for the provided list is too old.')
      return { effect: 'none', reply: world.refuse(request, error) }
    },
  },
  unavailable: {
    fault: 'unavailable',
    description: 'the server is not available',
    possible: () => true,
    outcome: ({ request, world }) => ({
      effect: 'none',
      reply: world.refuse(request, newServiceUnavailable('the server is currently unable to handle the request')),
    }),
  },
  lost: {
    fault: 'lost',
    description: 'the connection breaks before the request arrives',
    // A read changes nothing, so its client cannot tell a lost request from a lost response. This event therefore covers
    // both cases for reads, and `unanswered` is tried only for writes.
    possible: () => true,
    outcome: () => ({ effect: 'none', reply: 'broken' }),
  },
  unanswered: {
    fault: 'lost',
    description: 'the connection breaks before the response arrives',
    possible: isWrite,
    outcome: () => ({ effect: 'now', reply: 'broken' }),
  },
  watchEnd: {
    fault: 'watchEnd',
    description: 'open watches end',
    possible: ({ world }) => world.openWatches > 0,
    apply: ({ world }) => world.endWatches(),
  },
  slow: {
    fault: 'slow',
    description: 'the response is delayed past the next timer',
    possible: ({ nextTimer }) => nextTimer !== undefined && nextTimer < requestTimeoutMs,
    variants: ({ nextTimer }) => [`${nextTimer! + 1} ms`],
    outcome: (_, time) => ({ ...SERVED, delayMs: Number.parseInt(time) }),
  },
  late: {
    fault: 'late',
    description: 'the program is busy: a timer that is due fires after the next one',
    // `explore()` tries this event when a timer is due, not when a request arrives, so `possible` is always false.
    possible: () => false,
  },
  cold: {
    fault: 'cold',
    description: 'new CRDs take time to be established, and their caches to start',
    possible: ({ info }) => createsCrd(info) || listsCustomResource(info),
    apply: ({ world }) => world.makeCold(),
  },
  gatewayTimeout: {
    fault: 'gatewayTimeout',
    description: 'the request times out',
    possible: isWrite,
    suffixes: { dropped: 'the request times out before it arrives' },
    outcome: (at, variant) => ({
      effect: isWrite(at) && variant === '' ? 'now' : 'none',
      isExplicit: true,
      reply: timeoutResponse(at),
    }),
  },
  silent: {
    fault: 'silent',
    description: 'the connection hangs',
    possible: () => true,
    suffixes: { dropped: 'the connection hangs before the request arrives' },
    variants: (at) => (isWrite(at) ? ['', 'dropped'] : ['']),
    outcome: (at, variant) => ({ effect: isWrite(at) && variant === '' ? 'now' : 'none', ...SILENCE }),
  },
  delayedWrite: {
    fault: 'delayedWrite',
    description: 'the write is delayed until its caller has given up',
    possible: isWrite,
    suffixes: {
      broken: 'the write is delayed, and its connection breaks',
      silent: 'the write is delayed, and its connection hangs',
    },
    outcome: (at, variant) => {
      const effect = isWrite(at) ? 'later' : 'none'
      if (variant === 'silent') return { effect, ...SILENCE }
      return { effect, isExplicit: true, reply: variant === 'broken' ? 'broken' : timeoutResponse(at) }
    },
  },
  arrive: {
    fault: 'delayedWrite',
    description: 'the delayed writes arrive',
    possible: ({ delayedWrites }) => delayedWrites > 0,
    suffixes: {},
  },
  repeatedWrite: {
    fault: 'repeatedWrite',
    description: 'a gateway repeats a PUT or DELETE',
    possible: isRepeatable,
    suffixes: {},
    // A replayed or shortened schedule can place this event at another request, which a gateway would not repeat.
    outcome: (at) => (isRepeatable(at) ? { effect: 'twice', isExplicit: true, reply: 'response' } : SERVED),
  },
  other: {
    fault: undefined,
    description: 'somebody else acts',
    possible: ({ others }) => others.size > 0,
    variants: ({ others }) => [...others.keys()],
    apply: ({ others }, name) => others.get(name)!(),
  },
  idle: {
    fault: undefined,
    description: 'somebody else acts while the program is idle',
    // `explore()` tries this event when the program is idle and the run would otherwise end. It is never tried when a
    // request arrives, so `possible` is always false.
    possible: () => false,
  },
  tick: {
    fault: undefined,
    description: "the program's clock advances with each rewrite of an object",
    // `explore()` adds this event only when it reruns a schedule to look for a hot loop, in which the program endlessly
    // rewrites an object. The event is never tried as a fault, so `possible` is always false.
    possible: () => false,
  },
}

/** All kinds of faults. */
export const faults: readonly Fault[] = [...new Set(Object.values(faultPoints).flatMap(({ fault }) => fault ?? []))]

const OPT_IN: readonly Fault[] = ['gatewayTimeout', 'silent', 'delayedWrite', 'repeatedWrite']

export function isOptIn(fault: Fault | undefined): boolean {
  return fault !== undefined && OPT_IN.includes(fault)
}

/** The faults that `explore()` tries unless the user lists others. */
export const defaultFaults: readonly Fault[] = faults.filter((fault) => !isOptIn(fault))

/** @throws TypeError if the event has fixed suffixes, and `variant` is not among them */
export function checkVariant(method: string, kind: string, variant: string): void {
  const { suffixes } = faultPoints[kind]!
  if (suffixes === undefined || variant === '' || Object.hasOwn(suffixes, variant)) return
  const valid = [kind, ...Object.keys(suffixes).map((suffix) => `${kind} ${suffix}`)]
  throw new TypeError(`${method}: unknown event '${kind} ${variant}'; use '${valid.join("' or '")}'`)
}

/** The error for a `replica` event that does not say when the replica stopped updating. */
export function replicaFormError(method: string, request: number): TypeError {
  return new TypeError(
    `${method}: '${request} replica' needs the number of the request at which the replica stops updating, ` +
      `as in '${request} replica 1'`,
  )
}

function timeoutResponse({ request, world }: RequestPoint): KubeResponse {
  return world.refuse(request, newTimeoutError('request did not complete within the allotted timeout', 0))
}

/** Whether a request may create a CRD. Patches count, because a server-side apply can create one. */
function createsCrd({ resource, verb }: RequestInfo): boolean {
  return resource === 'customresourcedefinitions' && (verb === 'create' || verb === 'patch')
}

function listsCustomResource({ apiGroup, verb }: RequestInfo): boolean {
  return (verb === 'list' || verb === 'watch') && builtInResources().every(({ group }) => group !== apiGroup)
}

const decoder = new TextDecoder()
const encoder = new TextEncoder()

/**
 * Rewrites a watch to start at resourceVersion 0. The server still validates and authorizes the request, but does not
 * wait for the cache to catch up.
 */
function atAnyVersion(request: KubeRequest): KubeRequest {
  const query = new URLSearchParams(request.query)
  query.set('resourceVersion', '0')
  query.delete('sendInitialEvents')
  query.delete('resourceVersionMatch')
  return { ...request, query: query.toString() }
}

/** Fails a watch as kube-apiserver does: status 200, then an ERROR event. An already rejected watch keeps its own error. */
function failWatch(response: KubeResponse, { status }: StatusError): KubeResponse {
  if (response.status >= 400) return response
  discard(response)
  const event = `${JSON.stringify({ type: 'ERROR', object: status })}\n`
  const start = (sink: BodySink): void => {
    sink.write(encoder.encode(event))
    sink.end()
  }
  const body = { start, drain() {}, cancel() {} }
  return { status: 200, headers: { 'content-type': 'application/json' }, body, isWatch: true, watchError: () => status }
}

/** Builds a write from another client that would conflict with this request. Returns `undefined` if none is possible. */
function conflictingWrite({ request, info, before }: RequestPoint): KubeRequest | undefined {
  const rival = { ...request, signal: new AbortController().signal }
  switch (info.verb) {
    case 'create':
      // A create with only `generateName` cannot conflict: repeating it would add a second object.
      return nameInBody(request) !== '' && info.subresource === '' ? rival : undefined
    case 'delete':
      return rival
    case 'update':
    case 'patch': {
      const path = info.subresource === '' ? request.path : request.path.slice(0, request.path.lastIndexOf('/'))
      const metadata = { annotations: { 'explore.freshread.dev/touched': `before request ${before + 1}` } }
      return {
        ...rival,
        method: 'PATCH',
        path,
        query: '',
        headers: { 'content-type': 'application/merge-patch+json', 'user-agent': 'another-writer' },
        body: encoder.encode(JSON.stringify({ metadata })),
      }
    }
    default:
      return undefined
  }
}

/** The `metadata.name` of a JSON body, or an empty string. */
export function nameInBody({ body }: KubeRequest): string {
  try {
    return (JSON.parse(decoder.decode(body)) as { metadata?: { name?: string } }).metadata?.name || ''
  } catch {
    return ''
  }
}
