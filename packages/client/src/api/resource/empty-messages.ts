/*
 * `nextCondition` adds the empty `message` that the standard schema requires. Another schema may reject it: with
 * `minLength`, a pattern or a rule, or because it lacks the field and the write is strict or a server-side apply. Only
 * the server knows the schema, and a rejected write has no effect, so the write is repeated without those messages.
 *
 * Copying or serializing a condition hides who wrote its message, so every empty one is treated alike.
 */
import { copyJson, parseJson } from '../../protocol/json.ts'
import { KubeError } from '../kube-error.ts'
import type { KubeRequest } from '../transport/kube-request.ts'

type Container = Record<string, unknown>

interface EmptyMessage {
  readonly condition: Container
  /** The condition's path without list indexes, such as `status.conditions`. */
  readonly field: string
}

/** Sends a request. If the server rejects a condition's empty message, sends it again without. */
export async function sendWithoutRejectedMessages<R>(
  request: KubeRequest,
  send: (request: KubeRequest) => Promise<R>,
): Promise<R> {
  try {
    return await send(request)
  } catch (error) {
    const body = mayRejectMessage(error) && withoutEmptyMessages(request.body, error.message)
    if (!body) throw error
    return sendWithoutRejectedMessages({ ...request, body }, send).catch((later: unknown) => {
      // The messages were required, so the first error was about something else.
      throw later instanceof KubeError && later.message.includes('.message: Required value') ? error : later
    })
  }
}

function mayRejectMessage(error: unknown): error is KubeError {
  if (!(error instanceof KubeError)) return false
  // Server-side apply reports an undeclared field as an internal error.
  if (error.code === 500) return error.message.includes('.message: field not declared in schema')
  if (error.code !== 400 && error.code !== 422) return false
  // A rule on a whole condition, list or status names only that, and has its author's wording.
  return /\bmessage\b|conditions?\b/i.test(error.message) || /\bstatus: Invalid value/.test(error.message)
}

/** Returns a copy of the body, or `undefined` if it has no empty message. */
function withoutEmptyMessages(body: unknown, problem: string): unknown {
  const copy = typeof body === 'string' ? tryParse(body) : copyJson(body)
  const messages = findEmptyMessages(copy)
  // Another list of conditions in the same object may require its messages.
  const problemFields = problem.replaceAll(/\[[^[\]]*]/g, '')
  const named = messages.filter(({ field }) => problemFields.includes(field))
  for (const { condition } of named.length > 0 ? named : messages) delete condition['message']
  return messages.length > 0 ? copy : undefined
}

function findEmptyMessages(body: unknown): EmptyMessage[] {
  // An array is a JSON patch, whose operations say where their values go.
  const pending = Array.isArray(body)
    ? (body as (Container | null)[]).map((operation) => ({ value: operation?.['value'], path: pathOf(operation) }))
    : [{ value: body, path: '' }]
  const found: EmptyMessage[] = []
  for (const { value, path } of pending) {
    if (typeof value !== 'object' || value === null) continue
    const members = value as Container
    if (members['message'] === '' && isCondition(members, path)) {
      found.push({ condition: members, field: path.slice(1) })
    }
    for (const [key, member] of Object.entries(members)) {
      pending.push({ value: member, path: Array.isArray(value) ? path : `${path}.${key}` })
    }
  }
  return found
}

/** Other objects can have a `message` too, such as a ConfigMap's data. */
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
    // YAML, which has no condition from `nextCondition`.
    return undefined
  }
}
