import { limitsRemedy } from '../../explain/idle-calls.ts'
import { namespaceOptionRemedy } from '../../explain/namespaces.ts'
import { explaining } from '../../explain/remedy.ts'
import { ownError } from '../../../lib/caller-stack.ts'
import type { CallLimits } from '../../../lib/deadline.ts'
import { SIGNAL } from '../../../lib/signal.ts'
import { type Rules, atLeast, validateOptions } from '../../../lib/validate.ts'

export const LIMIT_RULES: Rules<CallLimits> = {
  signal: SIGNAL,
  timeoutMs: { ...atLeast(-Infinity), expected: 'a number of milliseconds' },
}

/** Throws for a bare duration or signal in place of the options. The call would otherwise run without a limit. */
export function refuseBareLimit(owner: string, options: unknown): void {
  const remedy = limitsRemedy(options)
  if (remedy) throw ownError(new TypeError(`${owner}: the last argument must be an object of options. ${remedy}`))
}

/** Like `validateOptions`, with the remedies for the usual mistakes in the options of a wait. */
export function validateLimits<O extends object>(owner: string, options: O, rules: Rules<O>): O {
  refuseBareLimit(owner, options)
  const { namespace } = Object(options) as { namespace?: unknown }
  const isMisplaced = namespace !== undefined && !('namespace' in rules)
  return explaining(
    () => validateOptions(owner, options, rules),
    () => (isMisplaced ? `To select a namespace, ${namespaceOptionRemedy(namespace)}` : undefined),
  )
}
