import { forbidden, invalid, newBadRequest, newInvalid, parseInt64, type FieldError } from '@freshread/core/apiserver'
import { canonicalTime } from '../../../lib/go/time.ts'
import type { LogOptions } from '../../node-runtime.ts'
import type { RequestScope, VerbResult } from '../../request/scope.ts'
import { firstValue, queryBoolean } from '../../wire/query.ts'
import { containerRef, isOnNode, readParent } from './pod-target.ts'

/**
 * Serves a container's log (`pkg/registry/core/pod/strategy.go: LogLocation`). Without a simulated cluster, the log is
 * empty.
 */
export async function podLog(scope: RequestScope): Promise<VerbResult> {
  const options = logOptions(scope)
  const pod = await readParent(scope)
  const container = containerRef(scope, pod)
  if (!(await isOnNode(scope, pod))) return { type: 'empty', code: 204 }
  const runtime = await scope.host.nodeRuntime?.()
  if (runtime === undefined) return { type: 'text', code: 200, text: '' }
  const { logStream } = await import('../streams/log-stream.ts')
  return { type: 'stream', response: await logStream(scope, runtime, container, options) }
}

/** Parses and validates the query (`pkg/apis/core/validation: ValidatePodLogOptions`). */
function logOptions({ query, name, host }: RequestScope): Omit<LogOptions, 'signal'> {
  const errors: FieldError[] = []
  let sinceSeconds: number | undefined, tailLines: number | undefined, limitBytes: number | undefined
  let since: number | undefined
  const sinceTime = firstValue(query, 'sinceTime')
  try {
    sinceSeconds = integerOf(firstValue(query, 'sinceSeconds'))
    if (sinceTime !== undefined && !['', 'null'].includes(sinceTime))
      since = Date.parse(canonicalTime(sinceTime, false) ?? sinceTime)
    tailLines = integerOf(firstValue(query, 'tailLines'))
    limitBytes = integerOf(firstValue(query, 'limitBytes'))
  } catch (error) {
    throw newBadRequest((error as Error).message)
  }
  const least = (option: string, value: number | undefined, minimum: number, text: string): void => {
    if (value !== undefined && value < minimum) errors.push(invalid(option, value, text))
  }
  least('tailLines', tailLines, 0, 'must be greater than or equal to 0')
  least('limitBytes', limitBytes, 1, 'must be greater than 0')
  if (sinceSeconds !== undefined && sinceTime !== undefined) {
    errors.push(forbidden('[]', 'at most one of `sinceTime` or `sinceSeconds` may be specified'))
  } else least('sinceSeconds', sinceSeconds, 1, 'must be greater than 0')
  // Reject the `stream` parameter, because it needs the PodLogsQuerySplitStreams feature gate, which is disabled.
  if (query.has('stream')) errors.push(forbidden('stream', 'may not be specified'))
  if (errors.length > 0) throw newInvalid({ group: '', kind: 'PodLogOptions' }, name, errors)
  if (sinceSeconds !== undefined) since = host.clock.now() - sinceSeconds * 1000
  const flag = (option: string): boolean => queryBoolean(query, option) ?? false
  return {
    follow: flag('follow'),
    previous: flag('previous'),
    timestamps: flag('timestamps'),
    since,
    tailLines,
    limitBytes,
  }
}

function integerOf(text: string | undefined): number | undefined {
  return text === undefined ? undefined : Number(parseInt64(text))
}
