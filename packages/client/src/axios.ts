import type { RequestOptions } from './session/options.ts'

export { attachFreshRead } from './adapters/axios.ts'
export { triesOf } from './session/exchange.ts'
export type { RequestOptions, SessionOptions } from './session/options.ts'
export { FreshReadSession } from './session/fresh-read-session.ts'
export { RetryBudget } from './retry/budget.ts'
export { Session } from './compat/deprecated.ts'

declare module 'axios' {
  interface AxiosRequestConfig {
    /** Overrides the session's options for this request. `false` bypasses the session. */
    freshRead?: RequestOptions | false
  }
}
