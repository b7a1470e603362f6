import { ANY, type Knowledge, PRESENT } from './version-tracker.ts'
import type { RequestInfo } from '../protocol/request-path.ts'

/**
 * Pins as plain JSON, for another page or process: by API server, then by `resource.group`. A value is the highest
 * resource version written or shown; with a `!` the resource is to be read without one until a list has shown where the
 * server is: `"1234"`, `"1234!"`, `"!"`. `{"*": {"*": "!"}}` says so of everything.
 */
export interface ExportedPins {
  readonly version: 1
  readonly servers: Readonly<Record<string, Readonly<Record<string, string>>>>
}

const EVERYTHING: ExportedPins['servers'] = { [ANY]: { [ANY]: '!' } }
/** Characters of a token, so that it fits into a header or a cookie with others. */
const MAX_TOKEN = 2048

const listOf = (server: string, resource: string): RequestInfo => ({
  verb: 'list',
  server,
  group: '',
  version: '',
  resource,
  namespace: '',
  name: '',
  subresource: '',
  query: new URLSearchParams(),
})

/** What a session knows, as JSON. */
export function exportPins(knowledge: Knowledge): ExportedPins {
  // Names may come from outside, in a token: `__proto__` is one like any other where there is no prototype.
  const bare = <T>(): Record<string, T> => Object.create(null) as Record<string, T>
  const servers = bare<Record<string, string>>()
  for (const [server, { parts }] of knowledge.servers) {
    for (const resource of parts.keys()) {
      const { needed, version = '' } = knowledge.moment(listOf(server, resource))
      const value = version + (needed === PRESENT ? '!' : '')
      if (value) (servers[server] ??= bare())[resource] = value
    }
  }
  return { version: 1, servers }
}

/** Takes over exported pins, keeping the newer of each. Throws a TypeError for anything else. */
export function importPins(knowledge: Knowledge, { version, servers }: ExportedPins): void {
  if (version !== 1 || typeof servers !== 'object') throw new TypeError('no pins of FreshRead')
  const pins = Object.entries(servers).flatMap(([server, resources]) =>
    Object.entries(resources).map(([resource, value]) => {
      const [found, resourceVersion, mark] = /^([1-9]\d*)?(!?)$/.exec(value) ?? []
      if (found !== value) throw new TypeError(`bad pin ${resource}`)
      return { list: listOf(server, resource), resourceVersion, isOutdated: mark !== '' }
    }),
  )
  // Only now that all of it is known to be good.
  changedElsewhere(knowledge, ANY in servers ? [] : Object.keys(servers))
  for (const { list, resourceVersion, isOutdated } of pins) {
    knowledge.saw(list, { resourceVersion })
    if (isOutdated) knowledge.changed(list)
  }
}

/** Any API server but these may have changed, and no version tells. */
function changedElsewhere(knowledge: Knowledge, known: readonly string[]): void {
  for (const server of known) knowledge.place([server])
  knowledge.unknown = ++knowledge.time
  for (const [name, server] of knowledge.servers) if (!known.includes(name)) server.changed = knowledge.time
}

/** Exported pins as one short, header-safe text. When it is too much, it says that anything may have changed. */
export function toToken({ servers }: ExportedPins): string {
  const escaped = JSON.stringify(servers).replace(
    /[^\0-\x7f]/g,
    (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )
  const token = btoa(escaped)
  return token.length > MAX_TOKEN ? btoa(JSON.stringify(EVERYTHING)) : token
}

/** The pins in a token. Throws a TypeError for anything that is not one. */
export function fromToken(token: string): ExportedPins {
  try {
    return { version: 1, servers: JSON.parse(atob(token)) as ExportedPins['servers'] }
  } catch {
    throw new TypeError('no token of FreshRead')
  }
}
