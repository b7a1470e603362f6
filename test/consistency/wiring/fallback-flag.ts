const FALLBACKS = ['wait', 'unpin', 'error'] as const

/** Reads a checker's `--fallback`. The result replaces the session options that the seeds would choose. */
export function fallbackFlag(value: string | undefined): { readonly fallback: (typeof FALLBACKS)[number] } | undefined {
  if (value === undefined) return undefined
  const fallback = FALLBACKS.find((each) => each === value)
  if (!fallback) throw new TypeError(`--fallback must be one of: ${FALLBACKS.join(', ')}; got ${value}`)
  return { fallback }
}
