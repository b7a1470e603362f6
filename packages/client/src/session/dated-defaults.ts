// The meaning of each value of the option `defaults`.
import { type Rule, oneOf } from '../lib/validate.ts'
import type { SessionOptions, Settings } from './options.ts'

type DefaultsDate = NonNullable<SessionOptions['defaults']>

export interface DatedDefaults {
  readonly options: Pick<SessionOptions, 'resilient' | 'fallback' | 'orderWrites'>
  /** With `fallback: 'wait'`, views and controllers wait for a late watch event instead of sending a list. */
  readonly waitsForLateEvents: boolean
}

/** Never change a released row, because programs rely on it. Add a later date instead. */
export const DATED_DEFAULTS: Readonly<Record<DefaultsDate, DatedDefaults>> = {
  '2027-01': { options: { resilient: true, fallback: 'wait', orderWrites: true }, waitsForLateEvents: true },
}

export const DATE_RULE: Rule = /* @__PURE__ */ (() => oneOf(...Object.keys(DATED_DEFAULTS)))()

export function waitsForLateEvents({ dated, fallback }: Settings): boolean {
  return !!dated?.waitsForLateEvents && fallback === 'wait'
}

/** Throws if `owner` has received a date that its session lacks, because the date would have no effect. */
export function checkSessionDate(
  owner: string,
  defaults: DefaultsDate | undefined,
  session: { readonly options: Pick<SessionOptions, 'defaults'> },
): void {
  if (!defaults || defaults === session.options.defaults) return
  throw new TypeError(
    `${owner}: option "defaults" cannot change the given "session"; ` +
      `create that with new FreshReadSession({ defaults: '${defaults}' })`,
  )
}
