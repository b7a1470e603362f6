// Reduces values and errors to the facts that a program may rely on. Messages are not among them.
import { isConflict, isGone, isKubeError, isNotFound, mayHaveBeenApplied, triesOf } from '@freshread/client'
import * as core from '@freshread/core'
import type { Attempt } from '../network.ts'

export type Fact = readonly [path: string, value: string]

/** Fields whose values depend on earlier cases, the machine or the real time. Only their presence is recorded. */
const VOLATILE_FIELD = /\.(uid|resourceVersion|continue|holderIdentity|reportingInstance)$/

/** Masks the numbers in the names of Events, and the digits of timestamps. */
function withoutNumbers(text: string): string {
  return text
    .replaceAll(/(?<=\.)[\da-f]{16}\b/g, 'N')
    .replaceAll(/\d{4}-\d\d-\d\dT[\d:.]+Z/g, (time) => time.replaceAll(/\d/g, '0'))
}

/** Flattens plain data into pairs of path and value. For an instance of a class, it records only the class's name. */
export function factsOf(path: string, value: unknown): Fact[] {
  if (value === undefined) return []
  if (value && VOLATILE_FIELD.test(path)) return [[path, 'present']]
  if (typeof value === 'function') return [[path, 'a function']]
  if (typeof value !== 'object' || value === null) return [[path, withoutNumbers(JSON.stringify(value))]]
  const type = value.constructor?.name ?? 'Object'
  const entries = type === 'Object' || type === 'Array' ? Object.entries(value) : []
  return [[path, type], ...entries.flatMap(([key, each]) => factsOf(`${path}.${withoutNumbers(key)}`, each))]
}

/** Returns the query, content type and body of each write. A repetition with the same facts is recorded once. */
export function factsOfWrites(attempts: readonly Attempt[]): Fact[] {
  const writes = attempts.filter(({ content }) => content)
  return [...Map.groupBy(writes, ({ request }) => withoutNumbers(request))].flatMap(([request, group]) => {
    const variants = distinct(group.map(({ content }) => content!)).map(({ query, type, body }) => {
      const parameters = new URLSearchParams(query)
      const values = Object.fromEntries([...parameters.keys()].map((name) => [name, parameters.getAll(name).join()]))
      return factsOf('', { query: values, type, body: body ? JSON.parse(body, maskPatchOperation) : undefined })
    })
    return distinct(variants).flatMap((facts, index) =>
      facts.map(([path, value]): Fact => [`sent.${request} #${index + 1}${path}`, value]),
    )
  })
}

function distinct<T>(values: readonly T[]): T[] {
  return [...new Map(values.map((value) => [JSON.stringify(value), value])).values()]
}

/** Masks a volatile field in a JSON Patch, where the operation's path names the field. */
function maskPatchOperation(this: { path?: unknown }, key: string, value: unknown): unknown {
  return key === 'value' && value && VOLATILE_FIELD.test(String(this.path).replaceAll('/', '.')) ? 'present' : value
}

const CLIENT_GUARDS = { isKubeError, isNotFound, isConflict, isGone, mayHaveBeenApplied }
const CORE_GUARDS = {
  isNotFound: core.isNotFound,
  isForbidden: core.isForbidden,
  isTimeout: core.isTimeout,
  isTooManyRequests: core.isTooManyRequests,
}

function verdictsOf(guards: Record<string, (error: unknown) => boolean>, error: unknown): Record<string, boolean> {
  return Object.fromEntries(Object.entries(guards).map(([name, guard]) => [name, guard(error)]))
}

export function factsOfError(error: unknown): Fact[] {
  const { code, reason, status, cause, actual, errors } = Object(error) as Record<string, unknown>
  const tries = triesOf(error)
  return factsOf('error', {
    code,
    reason,
    status: typeof status === 'number' ? status : undefined,
    // If an operation's own assertion failed, `actual` is the status or result that it received.
    actual,
    cause: cause === undefined ? undefined : classOf(cause),
    errors: Array.isArray(errors) ? errors.map(classOf) : undefined,
    triesOf: tries && (tries.length > 1 ? 'several' : tries.length),
    ...verdictsOf(CLIENT_GUARDS, error),
    core: verdictsOf(CORE_GUARDS, error),
  })
}

export function classOf(error: unknown): string {
  if (!(error instanceof Error)) return typeof error
  return [...new Set([error.constructor.name, error.name])].join(' ')
}
