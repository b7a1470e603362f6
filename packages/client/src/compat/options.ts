// Translates the session and request options of earlier releases to the current ones.
import { atLeast, checkOption, duration } from '../lib/validate.ts'
import { isNewWarning, logWarning } from '../lib/warnings.ts'
import {
  type RequestOptions,
  type ResolvedOptions,
  SESSION_ONLY_RULES,
  type SessionOptions,
  type Settings,
} from '../session/options.ts'

const RENAMED = [
  { former: 'deadlineMs', current: 'maxWaitMs', rule: duration },
  { former: 'maxOwnObjects', current: 'maxObjects', rule: atLeast(0) },
] as const

const SESSION_ONLY = Object.keys(SESSION_ONLY_RULES) as (keyof typeof SESSION_ONLY_RULES)[]

/** Renames deprecated options. The current name wins if both are given. */
export function withCurrentNames<T extends SessionOptions | RequestOptions | undefined>(options: T): T {
  let result = options as SessionOptions
  for (const { former, current, rule } of RENAMED) {
    if (!isGiven(result, former)) continue
    const { [former]: value, ...others } = result
    checkOption('FreshRead', former, value, rule)
    result = isGiven(result, current) ? others : { ...others, [current]: value }
  }
  return result as T
}

/**
 * Renames a request's deprecated options, and drops session-only options. A session-only option causes a warning
 * instead of an error, because earlier releases silently ignored it on a request.
 */
export function currentRequestOptions<T extends RequestOptions | undefined>(
  options: T,
  session: { readonly options: ResolvedOptions },
): T {
  let result = withCurrentNames(options) as SessionOptions
  for (const name of SESSION_ONLY) {
    if (!isGiven(result, name)) continue
    const { [name]: value, ...others } = result
    checkOption('FreshRead', name, value, SESSION_ONLY_RULES[name])
    if (value !== session.options[name]) warnOfIgnoredOption(session, name)
    result = others
  }
  return result as T
}

/**
 * Builds `session.options`. Derived values are not enumerable, so that `{ ...session.options }` does not pass them on
 * as if the user had set them.
 */
export function publicOptions({ hasDefaultMaxWait, given, dated, ...settings }: Settings): ResolvedOptions {
  const derived = {
    hasDefaultMaxWait: { value: hasDefaultMaxWait },
    given: { value: given },
    dated: { value: dated },
    share: { value: settings.share ?? true },
    deadlineMs: { value: settings.maxWaitMs },
    maxOwnObjects: { value: settings.maxObjects },
  }
  return Object.defineProperties({ ...settings }, derived) as ResolvedOptions
}

/** Whether an option is set. Like option validation, this considers only enumerable own properties. */
function isGiven(options: SessionOptions | undefined, name: keyof SessionOptions): boolean {
  return options?.[name] !== undefined && Object.prototype.propertyIsEnumerable.call(options, name)
}

function warnOfIgnoredOption(session: { readonly options: ResolvedOptions }, name: string): void {
  if (!isNewWarning(session, 'ignored option', name)) return
  logWarning(
    session,
    'ignored option',
    `FreshRead: ignoring option "${name}" of a request; pass it to new FreshReadSession()`,
  )
}
