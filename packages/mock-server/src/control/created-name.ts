// The URL of a create has no name, so `name` is empty in its `RequestInfo` and its journal entry. A filter that selects
// only creates is compared with the name in the body instead. Other filters are not, because a test that fails or counts
// the requests for `{ name }` has usually created that object itself.
import { fieldsAt, type Fields } from '../apiserver/resources/fields.ts'
import { parseBody } from '../apiserver/wire/decode-body.ts'
import type { KubeRequest } from '../apiserver/wire/message.ts'
import type { RequestInfo } from '../apiserver/wire/request-info.ts'

interface Filter {
  readonly verb?: unknown
  readonly method?: unknown
  readonly name?: unknown
}

/** Whether a fault's match or a journal filter selects a create by the name of its object. */
export function selectsCreatedName({ verb, method, name }: Filter): boolean {
  return Boolean(name) && (verb === 'create' || method === 'POST')
}

/** The `metadata.name` in the body of a create whose URL has no name. Undefined for any other request. */
export function createdName(request: KubeRequest, info: RequestInfo): string | undefined {
  if (info.verb !== 'create' || info.name !== '') return undefined
  try {
    const name = fieldsAt(parseBody(request, false).value as Fields | undefined, 'metadata')?.['name']
    return typeof name === 'string' ? name : undefined
  } catch {
    // An unreadable body names no object. The endpoint parses it again, and reports the error to the caller.
    return undefined
  }
}

const namesByEntry = new WeakMap<object, string>()

/** Remembers the name that a journal entry's request creates, because the journal does not keep bodies. */
export function noteCreatedName(entry: object, request: KubeRequest, info: RequestInfo): void {
  const name = createdName(request, info)
  if (name) namesByEntry.set(entry, name)
}

/** Returns a journal entry's fields to compare with `filter`. They have the created name, if the filter selects by it. */
export function fieldsFor<Entry extends object>(filter: Filter, entry: Entry): Entry {
  const name = selectsCreatedName(filter) && namesByEntry.get(entry)
  return name ? { ...entry, name } : entry
}
