import {
  newResourceExpired,
  newServiceUnavailable,
  newTooLargeResourceVersionError,
  newTooManyRequests,
} from '@freshread/core/apiserver'
import { builtInResources } from '../apiserver/registry/catalogue.ts'
import type { KubeRequest, KubeResponse } from '../apiserver/endpoints/wire/message.ts'
import { firstValue, parseQuery } from '../apiserver/endpoints/wire/query.ts'
import type { RequestInfo } from '../apiserver/endpoints/wire/request-info.ts'

/** A kind of thing that can happen to a program that talks to a cluster. */
export type Fault =
  /** Caches fall behind, all or those of one resource, and hear of everything again later. */
  | 'stale'
  /** A read is answered by another replica, which has missed the latest writes. */
  | 'replica'
  /** The server starts anew: watches end, caches read the storage. */
  | 'restart'
  /** The program is killed between two of its requests, and started again. */
  | 'crash'
  /** Another writer is quicker: changes the object, creates it, deletes it. */
  | 'conflict'
  /** A read is told to come back: 504 `ResourceVersionTooLarge`, or 429. */
  | 'notYet'
  /** What a watch or a later page asks for is gone: 410. */
  | 'tooOld'
  /** A request is answered 503. */
  | 'unavailable'
  /** The connection breaks before a request takes effect, or after. */
  | 'lost'
  /** Watches end, as they do at their timeout. */
  | 'watchEnd'
  /** An answer takes so long that a timer of the program fires before it comes. */
  | 'slow'
  /** The program is busy when a timer is due, and another one fires first. */
  | 'late'
  /** A new CRD takes time to be established (404), and its watch cache to start (429). */
  | 'cold'

/** The cluster that things happen to. */
export interface Stage {
  /** The newest resource version that its caches have. */
  readonly revision: number
  /** Holds back what caches would hear, those of one resource or all. */
  freeze(resource?: string): void
  thaw(): void
  /** Starts the server anew. */
  restart(): Promise<void>
  /** From now on, behaves as with the `coldCaches` option. */
  makeCold(): void
  /** Ends open watches, as at their timeout. */
  endWatches(): void
  /** Serves a request of somebody else's. */
  handle(request: KubeRequest): Promise<KubeResponse>
  /** The answer to a request that meets this error. */
  refuse(request: KubeRequest, error: Error): KubeResponse
}

/** The same, where it is asked what could make a difference. */
export interface Scene extends Stage {
  /** Whether caches are held back, and whether one has still to hear of something. */
  readonly frozen: boolean
  readonly behind: boolean
  /** Open watches of clients. */
  readonly openWatches: number
  /** Which resources have a cache in use. */
  readonly resources: readonly string[]
}

/** A request of the code that is about to be served. */
export interface Occasion {
  readonly request: KubeRequest
  readonly info: RequestInfo
  readonly world: Stage
  /** How many requests the program has made since it was started. */
  readonly before: number
  /** Who has not acted yet, by name. */
  readonly others: ReadonlyMap<string, () => unknown>
}

/** The same, where it is asked what could happen. */
export interface At extends Occasion {
  readonly world: Scene
  /** The requests from which on the other replica can have heard of nothing, and have missed something. */
  readonly missable: readonly number[]
  /** Milliseconds until a timer of the program is due; `undefined` when it has set none. */
  readonly nextTimer: number | undefined
}

/** What becomes of the request, where that is not what the server says. */
export type Fate =
  | { readonly answer: KubeResponse }
  /** The connection breaks: before the server hears of the request, or before the code hears of the answer. */
  | { readonly broken: 'before' | 'after' }
  | { readonly killed: true }
  | { readonly by: 'replica' }
  | { readonly request: KubeRequest }
  /** The answer comes so many milliseconds later. */
  | { readonly laterMs: number }

/** One of the things that can happen right before a request is served: to the cluster, or to the request. */
export interface Moment {
  /** `undefined` for what is not the cluster's doing. */
  readonly fault: Fault | undefined
  /** The same for a story. */
  readonly tells: string
  /** Whether it can make a difference at this request. */
  possible(at: At): boolean
  /** The ways in which it can happen, which schedules name behind it; an empty text is no name. Default: one way. */
  ways?(at: At): readonly string[]
  /** What it does to the cluster. */
  happen?(at: Occasion, way: string): unknown
  /** What becomes of the request. */
  fate?(at: Occasion, way: string): Fate
}

/** Milliseconds that kube-apiserver lets a request take (`--request-timeout`). */
export const requestTimeoutMs = 60_000

const READS: ReadonlySet<string> = new Set(['get', 'list', 'watch'])
const isRead = ({ info }: Occasion): boolean => info.isResourceRequest && READS.has(info.verb)
const isWrite = ({ info }: Occasion): boolean => info.isResourceRequest && !READS.has(info.verb)
const version = ({ request }: Occasion): string => firstValue(parseQuery(request.query), 'resourceVersion') ?? ''

/** Everything that can happen, by the name that schedules give it. */
export const moments: Readonly<Record<string, Moment>> = {
  stale: {
    fault: 'stale',
    tells: 'the caches hear of nothing from here on',
    // Before a read it makes no difference until the next write.
    possible: (at) => !at.world.frozen && (isWrite(at) || at.others.size > 0),
    ways: ({ world: { resources } }) => (resources.length > 1 ? ['', ...resources] : ['']),
    happen: ({ world }, resource) => world.freeze(resource === '' ? undefined : resource),
  },
  fresh: {
    fault: 'stale',
    tells: 'the caches hear of everything again',
    possible: ({ world }) => world.behind,
    happen: ({ world }) => world.thaw(),
  },
  replica: {
    fault: 'replica',
    tells: 'another replica answers, which hears of nothing since request',
    possible: (at) => isRead(at) && at.missable.length > 0,
    ways: ({ missable }) => missable.map(String),
    fate: () => ({ by: 'replica' }),
  },
  restart: {
    fault: 'restart',
    tells: 'the server starts anew',
    possible: ({ world }) => world.behind || world.openWatches > 0,
    happen: ({ world }) => world.restart(),
  },
  crash: {
    fault: 'crash',
    tells: 'the program is killed before this request',
    possible: ({ before }) => before > 0,
    fate: () => ({ killed: true }),
  },
  conflict: {
    fault: 'conflict',
    tells: 'another writer is quicker',
    possible: (at) => isWrite(at) && rivalOf(at) !== undefined,
    happen: (at) => at.world.handle(rivalOf(at)!),
  },
  notYet: {
    fault: 'notYet',
    tells: 'the cache is not ready to answer',
    possible: (at) => isRead(at) && at.info.verb !== 'watch',
    fate: (at) => {
      const asked = version(at)
      const error =
        asked === '' || asked === '0'
          ? newTooManyRequests('storage is (re)initializing', 1)
          : newTooLargeResourceVersionError(BigInt(asked), at.world.revision, 1)
      return { answer: at.world.refuse(at.request, error) }
    },
  },
  tooOld: {
    fault: 'tooOld',
    tells: 'what is asked for is too old',
    possible: ({ info, request }) =>
      info.verb === 'watch' ||
      (info.verb === 'list' && /(^|&)(continue=.|resourceVersionMatch=Exact)/.test(request.query)),
    fate: ({ info, request, world }) => {
      if (info.verb !== 'watch') {
        const error = newResourceExpired('The resourceVersion for the provided list is too old.')
        return { answer: world.refuse(request, error) }
      }
      const query = new URLSearchParams(request.query)
      query.set('resourceVersion', '1')
      query.delete('sendInitialEvents')
      query.delete('resourceVersionMatch')
      return { request: { ...request, query: query.toString() } }
    },
  },
  unavailable: {
    fault: 'unavailable',
    tells: 'the server is not available',
    possible: () => true,
    fate: ({ request, world }) => ({
      answer: world.refuse(request, newServiceUnavailable('the server is currently unable to handle the request')),
    }),
  },
  lost: {
    fault: 'lost',
    tells: 'the connection breaks before the request arrives',
    // What a read finds is lost or not made, which is the same to the code.
    possible: () => true,
    fate: () => ({ broken: 'before' }),
  },
  unanswered: {
    fault: 'lost',
    tells: 'the connection breaks before the answer comes',
    possible: isWrite,
    fate: () => ({ broken: 'after' }),
  },
  watchEnd: {
    fault: 'watchEnd',
    tells: 'open watches end',
    possible: ({ world }) => world.openWatches > 0,
    happen: ({ world }) => world.endWatches(),
  },
  slow: {
    fault: 'slow',
    tells: 'the answer takes so long that a timer fires first',
    possible: ({ nextTimer }) => nextTimer !== undefined && nextTimer < requestTimeoutMs,
    ways: ({ nextTimer }) => [`${nextTimer! + 1} ms`],
    fate: (_, time) => ({ laterMs: Number.parseInt(time) }),
  },
  late: {
    fault: 'late',
    tells: 'the program is busy: a timer that is due fires after the next one',
    // Before no request in particular: a run asks when a timer is due.
    possible: () => false,
  },
  cold: {
    fault: 'cold',
    tells: 'new CRDs take time to be established, and their caches to start',
    possible: ({ info }) => createsCrd(info) || listsCustomResource(info),
    happen: ({ world }) => world.makeCold(),
  },
  other: {
    fault: undefined,
    tells: 'somebody else acts',
    possible: ({ others }) => others.size > 0,
    ways: ({ others }) => [...others.keys()],
    happen: ({ others }, name) => others.get(name)!(),
  },
}

/** All kinds of faults. */
export const faults: readonly Fault[] = [...new Set(Object.values(moments).flatMap(({ fault }) => fault ?? []))]

/** A patch counts, because server-side apply creates. */
function createsCrd({ resource, verb }: RequestInfo): boolean {
  return resource === 'customresourcedefinitions' && (verb === 'create' || verb === 'patch')
}

function listsCustomResource({ apiGroup, verb }: RequestInfo): boolean {
  return (verb === 'list' || verb === 'watch') && builtInResources().every(({ group }) => group !== apiGroup)
}

const decoder = new TextDecoder()
const encoder = new TextEncoder()

/** The write by which somebody else gets in the way of this one; `undefined` where none can. */
function rivalOf({ request, info, before }: Occasion): KubeRequest | undefined {
  const rival = { ...request, signal: new AbortController().signal }
  switch (info.verb) {
    case 'create':
      return /"name"\s*:/.test(decoder.decode(request.body)) && info.subresource === '' ? rival : undefined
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
