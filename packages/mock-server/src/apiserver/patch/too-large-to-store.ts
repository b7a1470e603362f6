import { maxSendBytes, stringifyJSON } from '@freshread/core/apiserver'
import type { KubeRequest } from '../wire/message.ts'
import { plainError } from './plain-error.ts'

/** So many values of an object are looked at, one by one, within a second. */
const MOST_VALUES = 100_000

/**
 * Whether an object from a request is too large for any storage. One that has very many values, too, is refused here, as
 * the storage would refuse it: to find out first what else is wrong with it would take seconds.
 */
export function isTooLargeToStore({ body }: Pick<KubeRequest, 'body'>, object: object): boolean {
  if (body === undefined || body.length <= maxSendBytes || stringifyJSON(object).length <= maxSendBytes) return false
  if (hasMoreValues(MOST_VALUES, object)) {
    const text = `trying to send message larger than max (${body.length} vs. ${maxSendBytes})`
    throw plainError(`rpc error: code = ResourceExhausted desc = ${text}`)
  }
  return true
}

function hasMoreValues(most: number, object: object): boolean {
  let values = 0
  const left = [object]
  for (let next = left.pop(); next !== undefined; next = left.pop()) {
    for (const name in next) {
      if (++values > most) return true
      const value = (next as Readonly<Record<string, unknown>>)[name]
      if (typeof value === 'object' && value !== null) left.push(value)
    }
  }
  return false
}
