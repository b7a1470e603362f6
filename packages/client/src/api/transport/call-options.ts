import { describeValue, suggest } from '../../lib/validate.ts'
import { type RequestOptions, checkRequestOptions, isRequestOption } from '../../session/options.ts'
import type { CallOptions } from './kube-request.ts'

/** Candidates for "did you mean". Each method removes its own options before the rest is checked. */
const OPTION_NAMES = Object.values({
  anyCall: ['signal', 'timeoutMs', 'consistent', 'pin', 'share', 'maxWaitMs', 'pinTimeoutMs', 'fallback'],
  selection: ['namespace', 'labelSelector', 'fieldSelector', 'shardSelector'],
  read: ['resourceVersion', 'resourceVersionMatch', 'metadataOnly', 'limit', 'continue'],
  watch: ['sendInitialEvents', 'allowWatchBookmarks', 'timeoutSeconds'],
  write: ['dryRun', 'fieldManager', 'fieldValidation', 'force'],
  delete: ['gracePeriodSeconds', 'propagationPolicy', 'preconditions'],
  logs: ['container', 'previous', 'tailLines', 'sinceSeconds', 'sinceTime', 'timestamps', 'limitBytes', 'waitForStart'],
}).flat()

/** The options of a call that concern the session. Throws a TypeError for an unknown or invalid one. */
export function sessionOptions(options: CallOptions): RequestOptions {
  const { signal: _, timeoutMs, ...rest } = options
  for (const [name, value] of Object.entries(rest)) {
    if (value === undefined || isRequestOption(name)) continue
    throw new TypeError(`KubeClient: unknown option "${name}"; ${remedyFor(name, value)}`)
  }
  return checkRequestOptions({ ...(timeoutMs !== undefined && timeoutMs >= 0 && { maxWaitMs: timeoutMs }), ...rest })
}

/** For functions that have always ignored unknown options, and so cannot reject them. */
export function warnOfUnknownOptions(
  owner: string,
  options: object,
  names: readonly string[],
  warn: (message: string) => void,
): void {
  for (const [name, value] of Object.entries(options)) {
    if (value !== undefined && !names.includes(name))
      warn(`${owner}: ignoring unknown option "${name}"; ${remedyFor(name, value, names)}`)
  }
}

function remedyFor(name: string, value: unknown, names: readonly string[] = OPTION_NAMES): string {
  if (name === '0') return 'options must be an object, not a string or an array. To select a namespace, call .in()'
  if (name === 'namespace') return `call .in(${describeValue(value)}) on the resource`
  return OPTION_NAMES.includes(name) ? 'this method does not accept it' : suggest(name, names)
}
