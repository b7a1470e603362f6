import type { RequestOptions, Settings } from '../../session/options.ts'

/** Returns the options that the new session of `kube.with({ session })` inherits from the original client's session. */
export function inheritedOptions(original: Settings, derived: Settings): RequestOptions {
  const { retryBudget, resilient, orderWrites, dated, given = {} } = original
  if (!dated) {
    return {
      retryBudget,
      ...(resilient && derived.resilient === undefined && { resilient }),
      ...(orderWrites !== undefined && derived.orderWrites === undefined && { orderWrites }),
    }
  }
  const names = [...Object.keys(dated.options), 'waitForServerMs']
  const inherited = Object.entries(given).filter(
    ([name]) => names.includes(name) && !(name in (derived.given ?? derived)),
  )
  return { retryBudget, ...Object.fromEntries(inherited) }
}
