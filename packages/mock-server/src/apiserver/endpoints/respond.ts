import { respondObject, respondList, respondValue, type OutputFormat } from '../wire/encode.ts'
import type { KubeResponse } from '../wire/message.ts'
import { responseHeaders, type ResponseContext } from '../wire/response-context.ts'
import { respondStatus, respondText } from '../wire/status.ts'
import { respondWatch } from '../wire/watch-stream.ts'
import { observeWatch } from './verbs/observe-watch.ts'
import type { RequestScope, VerbResult } from '../request/scope.ts'

/**
 * Encodes a verb's result as a response.
 *
 * @param began when the verb started, in milliseconds of the server's monotonic clock
 */
export function respond(
  scope: RequestScope,
  context: ResponseContext,
  format: OutputFormat,
  result: VerbResult,
  began: number,
): KubeResponse {
  const { resource, trace } = scope
  const version = versionOf(result)
  if (version !== undefined) trace.givenResourceVersion = version
  switch (result.type) {
    case 'object':
      if (scope.request.unencoded === true) {
        return { status: result.code, headers: {}, object: resource.fromStorage(result.object.object) }
      }
      return respondObject(context, result.code, result.object, resource, { format, trace })
    case 'value':
      return respondValue(context, result.code, result.object, resource, { format, trace })
    case 'list':
      return respondList(context, result.list, resource, { format, trace })
    case 'watch':
      return respondWatch(context, result.watch, resource, {
        format,
        timeoutMs: result.timeoutMs,
        isWatchList: result.watchList,
        trace,
        observer: observeWatch(scope, result.watchList, began),
      })
    case 'status':
      return respondStatus(context, result.status, result.code, format)
    case 'text':
      return respondText(context, result.code, result.text)
    case 'stream':
      return { ...result.response, headers: responseHeaders(context, result.response.headers) }
    case 'empty':
      return { status: result.code, headers: responseHeaders(context, {}) }
  }
}

function versionOf(result: VerbResult): string | undefined {
  switch (result.type) {
    case 'object':
      return String(result.object.resourceVersion)
    case 'value':
      return result.object.metadata?.resourceVersion
    case 'list':
      return result.list.resourceVersion
    default:
      return undefined
  }
}
