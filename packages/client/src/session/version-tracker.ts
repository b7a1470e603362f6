import type { Emitter } from '../lib/emitter.ts'
import type { Metadata } from './observe-stream.ts'
import { Lag } from './lag.ts'
import { type RequestInfo, isRead } from '../protocol/request-path.ts'
import { isComparable, isNewer, isOlder, newerOf } from '../protocol/resource-version.ts'
import type { SessionEvents } from './session-events.ts'

/** What a read has to show when nobody knows a version that would do: it is sent without one. */
export const PRESENT = ''

/** Stands for all API servers, and all their resources. */
export const ANY = '*'

/** How things stood when a request was sent. */
export interface Moment {
  /** The session's own time, which {@link Knowledge} counts. */
  readonly at: number
  /** The lowest version that the answer may show, {@link PRESENT}, or `undefined` when anything will do. */
  readonly needed?: string | undefined
  /** What was known of the object or, for a list, of the resource: the present can be no older. */
  readonly version?: string | undefined
  readonly uid?: unknown
  /** The answer shows the server's present. */
  readonly isCurrent?: boolean
}

/** What is known of an API server, of a resource in it, of a namespace of that, or of an object. */
interface Known {
  /** What it consists of, by name. */
  readonly parts: Map<string, Known>
  /** The highest version that it was shown at: an object by itself, the others by their lists. */
  version?: string | undefined
  /** The same by lists with a selector: they say something of every object, and not which. */
  selected?: string | undefined
  uid?: unknown
  /** When it changed and no version tells. */
  changed: number
  /** When a read was sent that showed the server's present. */
  confirmed: number

  /** Of a resource: the highest version of an object, and that of anything: a list's is the storage's. */
  written?: string | undefined
  pin?: string | undefined
  lag?: Lag
  /** Of a server: its caches do not reach the versions of lists by themselves, as before Kubernetes 1.31. */
  missesLists?: boolean
}

/** The session whose knowledge it is: hears of new pins, and says how many objects are remembered. */
type Owner = Emitter<SessionEvents> & { readonly options: { readonly maxObjects: number } }

/**
 * What answers have taught a session about what its reads must reflect. When it is too much, all is forgotten, and
 * everything is to be read without a resource version first, which is never too old.
 */
export class Knowledge {
  /** Advances with everything that a later read must reflect. */
  time = 1
  /** API servers by name, and when those changed that are not among them. */
  readonly servers: Map<string, Known> = new Map()
  unknown = 0
  /** When it was told to forget: what was sent before is answered from another time. */
  #cleared = 0
  /** Objects, and what they are in, since everything was forgotten. */
  #size = 0
  readonly #session: Owner

  constructor(session: Owner) {
    this.#session = session
  }

  /** How things stand for a request that is about to be sent. */
  moment(request: RequestInfo): Moment {
    const place = this.#placeOf(request)
    const [[{ uid, version }], { pin }] = [place, place.at(-2)!]
    return { at: this.time, needed: this.#needed(request.name, place), version: request.name ? version : pin, uid }
  }

  #needed(name: string, place: readonly [Known, ...Known[]]): string | undefined {
    const [known] = place
    const [resource, server] = place.slice(-2) as [Known, Known]
    const confirmed = Math.max(...place.map((one) => one.confirmed))
    if (hasChanged(known, confirmed) || place.some(({ changed }) => changed > confirmed)) return PRESENT
    const shown = newestOf(place.map(({ version }) => version))
    if (name && newestOf([shown, ...place.map(({ selected }) => selected)]) !== shown) return PRESENT
    const [pin, written] = name ? [shown, known.version] : [resource.pin, resource.written]
    return pin && (resource.lag?.refusesPins || (server.missesLists && pin !== written)) ? PRESENT : pin
  }

  /** What is known of the resource's cache being behind. */
  lagOf(request: RequestInfo): Lag {
    return (this.#placeOf(request).at(-2)!.lag ??= new Lag())
  }

  /**
   * A read pinned at `version` was told "not yet". Answers whether that is a version only a list has shown: a server
   * may never reach it for a type that nobody writes, and is not asked for such versions again.
   */
  wasBehind(request: RequestInfo, version: string): boolean {
    const [resource, server] = this.#placeOf(request).slice(-2) as [Known, Known]
    const isListed = newerOf(resource.written, version) !== resource.written
    server.missesLists ||= isListed
    return isListed
  }

  /**
   * An object changed, was deleted or is not there, and no version tells since when; without a name any object of the
   * namespace, without a namespace any of the resource.
   */
  changed(request: RequestInfo, name: string = request.name): void {
    this.#placeOf({ ...request, name })[0].changed = ++this.time
  }

  /** Somebody was shown an object, a list or a bookmark, or what a write has made. `sent`: unless it came by itself. */
  saw(request: RequestInfo, metadata: Metadata, sent: Moment = { at: this.time }): void {
    const { resourceVersion: found, uid, name = '', namespace = '' } = metadata
    if (!isComparable(found)) return
    const about = { ...request, name: request.name || name, namespace: request.namespace || namespace }
    if (sent.at < this.#cleared) return this.changed(about)
    const isSame = !about.name || (uid && uid === sent.uid)
    if (sent.isCurrent && isSame && isRead(request) && this.isRewound(request, sent.version, found)) return

    const place = this.#placeOf(about)
    const [known, resource] = [place[0], place.at(-2)!]
    // By labels or by fields.
    const what = !about.name && /Selector=/.test(String(request.query)) ? 'selected' : 'version'
    const isNews = isNewer(found, known[what])
    if (isNews) Object.assign(known, { [what]: found, uid })
    if (sent.isCurrent && (isNews || !about.name)) known.confirmed = Math.max(known.confirmed, sent.at)
    if (about.name) resource.written = newerOf(resource.written, found)
    if (!isNewer(found, resource.pin)) return
    resource.pin = found
    this.#session.emit('pin', { server: request.server, name: typeOf(request), resourceVersion: found })
  }

  /** Whether a server must have gone back in time: its present is older than what was seen of it. Then all that is void. */
  isRewound(request: RequestInfo, expected: string | undefined, found: unknown): boolean {
    if (!isOlder(found, expected)) return false
    this.clear(request.server)
    // So may be its caches.
    this.unknown = this.time
    this.#session.emit('rewind', { request, expected: expected!, found: found as string })
    return true
  }

  /** A list was handed out whose version is not known yet. Answers what is to be called before the version is told. */
  handedOut(request: RequestInfo): () => void {
    const [known] = this.#placeOf(request)
    const { changed } = known
    const now = (known.changed = ++this.time)
    return () => {
      if (known.changed === now) known.changed = changed
    }
  }

  /** Forgets an API server, or everything. */
  clear(server?: string): void {
    this.#cleared = ++this.time
    if (server !== undefined) return void this.servers.delete(server)
    this.servers.clear()
    this.#size = 0
  }

  #placeOf(request: RequestInfo): [Known, ...Known[]] {
    const { server, namespace, name } = request
    return this.place([server, typeOf(request), ...(namespace || name ? [namespace] : []), ...(name ? [name] : [])])
  }

  /** What is known of a place, and of all that it is in: the closest first. */
  place(path: readonly string[]): [Known, ...Known[]] {
    if (this.#size > this.#session.options.maxObjects + 3) {
      this.clear()
      this.unknown = this.time
      // For sessions that are told of this one's pins.
      this.place([ANY, ANY])[0].changed = this.time
    }
    const place: Known[] = []
    for (const name of path) {
      const parts = place[0]?.parts ?? this.servers
      let known = parts.get(name)
      if (!known) {
        parts.set(name, (known = { parts: new Map(), changed: place[0] ? 0 : this.unknown, confirmed: 0 }))
        this.#size++
      }
      place.unshift(known)
    }
    return place as [Known]
  }
}

/** Whether a part of it changed that no version tells, and no read has shown since. */
function hasChanged({ parts }: Known, confirmed: number): boolean {
  return [...parts.values()].some((one) => {
    const since = Math.max(confirmed, one.confirmed)
    return one.changed > since || hasChanged(one, since)
  })
}

function newestOf(versions: readonly (string | undefined)[]): string | undefined {
  return versions.reduce(newerOf, undefined)
}

/** `resource.group`; core events and those of events.k8s.io are the same objects. */
function typeOf({ group, resource }: RequestInfo): string {
  return group && group !== 'events.k8s.io' ? `${resource}.${group}` : resource
}
