/*
 * Resends a rejected write without its conditions' empty `message` fields.
 *
 * `nextCondition` adds an empty `message`, because the standard schema requires the field. A custom schema may reject
 * it with `minLength`, a pattern or a rule. If the schema lacks the field, strict writes and server-side applies fail
 * too. Only the server knows the schema, so the client tries the write first. A rejected write has no effect.
 *
 * This applies to every empty message, because a copied condition does not show whether `nextCondition` created it.
 */
import { warnOnce } from '../../lib/warnings.ts'
import { clusterKey } from '../../protocol/cluster.ts'
import { copyJson, parseJson } from '../../protocol/json.ts'
import { parseRequest } from '../../protocol/request-path.ts'
import { isUndeclaredField } from '../../protocol/schema-mismatch.ts'
import { KubeError } from '../kube-error.ts'
import type { KubeRequest, KubeSender } from '../transport/kube-request.ts'

type Container = Record<string, unknown>

interface EmptyMessage {
  readonly condition: Container
  /** The condition's path without list indexes, such as `status.conditions`. */
  readonly field: string
  readonly isInList: boolean
}

/** Sends a request. If the server rejects a condition's empty `message`, resends it without that field, and warns. */
export async function sendWithoutRejectedMessages<R>(
  request: KubeRequest,
  send: (request: KubeRequest) => Promise<R>,
  client: KubeSender,
): Promise<R> {
  try {
    return await send(request)
  } catch (error) {
    const body = error instanceof KubeError && withoutEmptyMessages(request, error)
    if (!body) throw error
    const result = await sendWithoutRejectedMessages({ ...request, body }, send, client).catch((later: unknown) => {
      // If the server now demands `message`, removing it was the wrong fix. Throw the original error in that case.
      throw later instanceof KubeError && later.message.includes('.message: Required value') ? error : later
    })
    warnOfRemovedMessages(client, request)
    return result
  }
}

function warnOfRemovedMessages(client: KubeSender, { method, path }: KubeRequest): void {
  const { session } = client
  const { group = '', resource = path } = parseRequest(method, `http://server${path}`) ?? {}
  const subject = group ? `${resource}.${group}` : resource
  const message = `the server rejected a condition's empty "message" in ${subject}, so the write was sent again without it; give the condition a message, or allow an empty one in the CRD`
  warnOnce(session, 'empty message', message, `${clusterKey(client)} empty message of ${subject}`)
}

/**
 * Returns a copy of the body without the empty condition messages that may have caused the error. Returns `undefined`
 * if there are no such messages.
 */
function withoutEmptyMessages({ body, contentType = '' }: KubeRequest, error: KubeError): unknown {
  const fields = rejectedFields(error)
  if (fields.length === 0) return undefined
  const copy = typeof body === 'string' ? tryParse(body) : copyJson(body)
  const messages = findEmptyMessages(copy)
  // If the error names specific conditions, remove only their messages. Other conditions may require the field.
  const named = messages.filter(({ field }) =>
    fields.some((each) => each === field || each.includes(`${field}.message`)),
  )
  const below = messages.filter(({ field }) => fields.some((each) => !each || field.startsWith(`${each}.`)))
  for (const { condition, isInList } of named.length > 0 ? named : below) {
    // Outside a list, a merge patch needs `null` to remove the message. Omitting the field would keep the old value.
    if (!isInList && contentType.includes('merge-patch')) condition['message'] = null
    else delete condition['message']
  }
  return named.length + below.length > 0 ? copy : undefined
}

/**
 * Returns the paths of the rejected fields, without list indexes. The path `''` means the whole object. The error's
 * text is included as an extra entry, because it may name a field.
 */
function rejectedFields({ code, status }: KubeError): string[] {
  const text = status?.message ?? ''
  const withoutIndexes = (path: string): string => path.replaceAll(/\[[^[\]]*]/g, '')
  const causes = status?.details?.causes ?? []
  // Use the causes' field paths, because a CEL rule's error can have any text. A path may point to a condition or to
  // any of its parents.
  const fields = causes.map(({ field = '' }) => field.replace('<nil>', ''))
  // Include the text. If strict validation rejects a patch, the cause is just `patch`, and only the text names the
  // field.
  if (code === 422 && fields.length > 0) return [...fields, text].map(withoutIndexes)
  const isBlamed =
    isUndeclaredField(code, status, '.message') || ((code === 400 || code === 422) && /\bmessage\b/i.test(text))
  return isBlamed ? [withoutIndexes(text), ''] : []
}

function findEmptyMessages(body: unknown): EmptyMessage[] {
  // An array is a JSON patch, whose operations say where their values go.
  const pending = Array.isArray(body)
    ? (body as (Container | null)[]).map((operation) => ({
        value: operation?.['value'],
        path: pathOf(operation),
        isInList: false,
      }))
    : [{ value: body, path: '', isInList: false }]
  const found: EmptyMessage[] = []
  for (const { value, path, isInList } of pending) {
    if (typeof value !== 'object' || value === null) continue
    const members = value as Container
    if (members['message'] === '' && isCondition(members, path)) {
      found.push({ condition: members, field: path.slice(1), isInList })
    }
    for (const [key, member] of Object.entries(members)) {
      const isItem = Array.isArray(value)
      pending.push({ value: member, path: isItem ? path : `${path}.${key}`, isInList: isInList || isItem })
    }
  }
  return found
}

/** Distinguishes a condition from other objects that have a `message`, such as a ConfigMap's data. */
function isCondition({ type, status, lastTransitionTime }: Container, path: string): boolean {
  return path.endsWith('.status.conditions') || Boolean(type && status && lastTransitionTime)
}

function pathOf(operation: Container | null): string {
  return String(operation?.['path'])
    .replaceAll(/\/(\d+|-)(?=\/|$)/g, '')
    .replaceAll('/', '.')
}

function tryParse(text: string): unknown {
  try {
    return parseJson(text)
  } catch {
    // The body is YAML, so its conditions do not come from `nextCondition`.
    return undefined
  }
}
