import { maxSendBytes, stringifyJSON } from '@freshread/core/apiserver'
import type { KubeRequest } from '../wire/message.ts'
import { plainError } from './plain-error.ts'

/** The mock takes about a second to process an object with this many JSON values. */
const MAX_VALUES = 100_000

/**
 * Whether a request's object exceeds the etcd client's message size limit. An oversized object with more than `MAX_VALUES`
 * JSON values would take seconds to validate, so in that case this function throws the ResourceExhausted error immediately.
 */
export function isTooLargeToStore({ body }: Pick<KubeRequest, 'body'>, object: object): boolean {
  if (body === undefined || body.length <= maxSendBytes || stringifyJSON(object).length <= maxSendBytes) return false
  if (hasMoreValues(MAX_VALUES, object)) {
    const text = `trying to send message larger than max (${body.length} vs. ${maxSendBytes})`
    throw plainError(`rpc error: code = ResourceExhausted desc = ${text}`)
  }
  return true
}

function hasMoreValues(limit: number, object: object): boolean {
  let values = 0
  const left = [object]
  for (let next = left.pop(); next !== undefined; next = left.pop()) {
    for (const name in next) {
      if (++values > limit) return true
      const value = (next as Readonly<Record<string, unknown>>)[name]
      if (typeof value === 'object' && value !== null) left.push(value)
    }
  }
  return false
}
