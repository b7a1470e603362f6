import { goQuote, newBadRequest } from '@freshread/core/apiserver'
import type { Query } from './query.ts'

const MAX_PORT = 65_535

/**
 * Parses the `ports` of a port-forward request (`apimachinery: Convert_Slice_string_To_Slice_int32`).
 * Throws a 400 for a value that is not a decimal number from 0 to 65535.
 */
export function queryPorts(query: Query): number[] {
  return query.get('ports')?.flatMap((list) => list.split(',').map(parsePort)) ?? []
}

function parsePort(text: string): number {
  // Read only the leading digits. Go parses from left to right, so for a value such as `99999x` it reports the overflow
  // rather than the invalid character.
  const port = Number(/^\d*/.exec(text)![0])
  if (port <= MAX_PORT && /^\d+$/.test(text)) return port
  const problem = port > MAX_PORT ? 'value out of range' : 'invalid syntax'
  throw newBadRequest(`cannot convert to []int32: strconv.ParseUint: parsing ${goQuote(text)}: ${problem}`)
}
