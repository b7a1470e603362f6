// A status subresource ignores everything but the status, and its object ignores the status. These checks refuse a
// write that the server would therefore ignore as a whole.
import { ownError } from '../../lib/caller-stack.ts'
import type { CallLimits } from '../../lib/deadline.ts'
import { jsonOf } from '../../lib/platform.ts'
import { fieldsOf } from '../../lib/thrown.ts'
import { isRecord } from '../../lib/validate.ts'
import { rememberDoubt } from '../../failures/write-outcome.ts'
import { Discovery } from './discovery.ts'
import { explanationLimits } from './explanation-limits.ts'
import type { Collection } from './observe-listing.ts'

const TYPE_AND_METADATA = /^(apiVersion|kind|metadata)$/
/** An update or an apply may pass a whole object without a status, to clear the stored one. */
const IGNORED: Record<'update' | 'patch' | 'apply', RegExp> = {
  patch: /^(?!(apiVersion|kind|metadata)$)./,
  apply: /^(?!(apiVersion|kind|metadata|spec)$)./,
  update: /^(conditions|phase|observedGeneration)$/,
}
const IDENTITY = /^(name|namespace|uid|resourceVersion)$/

/** The top-level fields that a body of any kind sets. A JSON patch may repeat one, and `''` is its whole object. */
function fieldsSetBy(body: unknown): string[] {
  if (!Array.isArray(body)) return isRecord(body) && !('toJSON' in body) ? Object.keys(body) : []
  const changes = body.map(fieldsOf).filter(({ op }) => op !== 'test')
  return changes.map(({ path }) => String(path).split('/')[1] ?? '')
}

function parsed(body: unknown): unknown {
  return typeof body === 'string' ? jsonOf(body) : body
}

/** Throws if a body for the status subresource has fields, but no `status`. */
export function checkHasStatus(method: keyof typeof IGNORED, given: unknown): void {
  const body = parsed(given)
  const fields = fieldsSetBy(body)
  if (fields.includes('status')) return
  const ignored = fields.find((field) => IGNORED[method].test(field))
  if (!ignored) return
  throw unsent(`status.${method}: the server would ignore "${ignored}". This call writes only { status: { … } }`)
}

/** Whether a patch changes nothing but the status. */
export function isOnlyStatus(given: unknown): boolean {
  const patch = parsed(given)
  const fields = fieldsSetBy(patch)
  if (Array.isArray(patch)) return fields.length > 0 && fields.every((field) => field === 'status')
  const { status, metadata } = fieldsOf(patch)
  const changesMetadata = Object.keys(metadata ?? {}).some((key) => !IDENTITY.test(key))
  return !!status && !changesMetadata && fields.every((field) => field === 'status' || TYPE_AND_METADATA.test(field))
}

/** Whether an apply's body has the key `status`, even without a value, and otherwise only its type and metadata. */
export function hasOnlyStatus(given: unknown): boolean {
  const body = parsed(given)
  // The body may also be YAML, whose top-level keys start a line.
  const fields = isRecord(body)
    ? Object.keys(body).filter((field) => field === 'status' || Reflect.get(body, field) !== undefined)
    : (String(given).match(/^\w+(?=:)/gm) ?? [])
  return fields.includes('status') && fields.every((field) => field === 'status' || TYPE_AND_METADATA.test(field))
}

/**
 * Sends a patch of only the status, and rejects if the resource has a status subresource. Unless discovery is cached,
 * it asks afterwards: the patch is harmless, and a wait would let a later write overtake it.
 */
export async function patchStatusField<R>(
  resource: Collection,
  limits: CallLimits,
  send: () => Promise<R>,
): Promise<R> {
  const { client, apiVersion, name } = resource
  const discovery = Discovery.of(client)
  const refusal = (): TypeError => unsent(`patch: the server ignores the status of ${name} here. Use status.patch()`)
  if (discovery.cached(apiVersion, name)?.subresources.includes('status')) throw refusal()
  const stored = await send()
  const found = await discovery.byName(apiVersion, name, explanationLimits(client, limits)).catch(() => undefined)
  if (found?.subresources.includes('status')) throw refusal()
  return stored
}

/** An error for a write that has not been sent. */
export function unsent(message: string): TypeError {
  const error = ownError(new TypeError(message))
  rememberDoubt(error, false)
  return error
}
