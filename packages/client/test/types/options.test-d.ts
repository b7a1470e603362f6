// Checked by `pnpm check types`, and never run.
import type { RequestOptions, SessionOptions } from '@freshread/client'
import { OPTION_PLACES } from '../../src/lib/option-places.ts'

// Every option that has an effect needs a row in OPTION_PLACES.
OPTION_PLACES satisfies Record<Exclude<keyof (SessionOptions & RequestOptions), 'defaults'>, object>

// Without these flags, axios and fetch would silently ignore a misplaced request option, and errors would not list it.
OPTION_PLACES satisfies Record<Exclude<keyof RequestOptions, 'background' | 'share'>, { warnsInConfig: true }>
OPTION_PLACES satisfies Record<Exclude<keyof RequestOptions, 'background' | 'retryBudget'>, { isForCalls: true }>
