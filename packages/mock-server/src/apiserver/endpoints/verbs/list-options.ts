import {
  isErrorNamed,
  listOptionsFromQuery,
  newBadRequest,
  yieldMacrotask,
  type RequestListOptions,
} from '@freshread/core/apiserver'
import type { Query } from '../../wire/query.ts'
import { fieldLabelConversion } from './predicate.ts'
import type { RequestScope } from '../../request/scope.ts'

/**
 * A query string of at least this many characters takes milliseconds to parse and to evaluate. The handler therefore
 * yields to the event loop before and after parsing it, so that other requests can run.
 */
const LONG_QUERY = 100_000

/** Reads the options of a list, watch or DeleteCollection. Throws a 400 or 422 for invalid options. */
export async function requestListOptions(scope: RequestScope): Promise<RequestListOptions> {
  if (scope.request.query.length < LONG_QUERY) return readListOptions(scope)
  await yieldMacrotask()
  const options = readListOptions(scope)
  await yieldMacrotask()
  return options
}

function readListOptions(scope: RequestScope): RequestListOptions {
  try {
    return listOptionsFromQuery(searchParams(scope.query), {
      watchList: scope.host.enabled('WatchList'),
      convertFieldLabel: fieldLabelConversion(scope.resource),
      name: scope.name,
    })
  } catch (error) {
    if (isErrorNamed(error, 'SyntaxError')) throw newBadRequest(error.message)
    throw error
  }
}

function searchParams(query: Query): URLSearchParams {
  const params = new URLSearchParams()
  for (const [name, values] of query) for (const value of values) params.append(name, value)
  return params
}
