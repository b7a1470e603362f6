// Checked by `pnpm check types`, and never run.
import type { RequestOptions, SessionOptions } from '@freshread/client'
import type { DeprecatedSessionOptions } from '../../src/compat/deprecated-members.ts'
import { OPTION_PLACES } from '../../src/lib/option-places.ts'

type Names<Options> = Exclude<keyof Options, keyof DeprecatedSessionOptions>

// Every option needs a row in OPTION_PLACES.
OPTION_PLACES satisfies Record<Names<SessionOptions & RequestOptions>, object>

// Without these flags, axios and fetch would silently ignore a misplaced request option, and errors would not list it.
OPTION_PLACES satisfies Record<
  Exclude<Names<RequestOptions>, 'background' | 'share' | 'timeoutMs'>,
  { warnsInConfig: true }
>
OPTION_PLACES satisfies Record<Exclude<Names<RequestOptions>, 'background' | 'retryBudget'>, { isForCalls: true }>
