// The meaning of each value of the option `defaults`.
import { type Rule, oneOf } from '../lib/validate.ts'

type DefaultsDate = '2027-01'

export interface DatedDefaults {
  readonly options: { readonly resilient: boolean; readonly fallback: 'wait'; readonly orderWrites: boolean }
  /** With `fallback: 'wait'`, views and controllers wait for a late watch event instead of sending a list. */
  readonly waitsForLateEvents: boolean
}

/** Never change a released row, because programs rely on it. Add a later date instead. */
export const DATED_DEFAULTS: Readonly<Record<DefaultsDate, DatedDefaults>> = {
  '2027-01': { options: { resilient: true, fallback: 'wait', orderWrites: true }, waitsForLateEvents: true },
}

export const DATE_RULE: Rule = /* @__PURE__ */ (() => oneOf(...Object.keys(DATED_DEFAULTS)))()

export function waitsForLateEvents(settings: {
  readonly dated?: DatedDefaults | undefined
  readonly fallback: string
}): boolean {
  return !!settings.dated?.waitsForLateEvents && settings.fallback === 'wait'
}

/** Throws if `owner` has received a date that its session lacks, because the date would have no effect. */
export function checkSessionDate(
  owner: string,
  defaults: DefaultsDate | undefined,
  session: { readonly options: { readonly defaults?: string | undefined } },
): void {
  if (!defaults || defaults === session.options.defaults) return
  throw new TypeError(
    `${owner}: option "defaults" cannot change the given "session"; ` +
      `create that with new FreshReadSession({ defaults: '${defaults}' })`,
  )
}
