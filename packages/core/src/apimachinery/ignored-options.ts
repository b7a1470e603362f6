/** Warns that `caller` ignores an input. JavaScript has no type checker to report it. */
export function warnIgnored(caller: string, input: string, remedy: string): void {
  console.warn(`FreshRead: ${caller} ignores ${input}. ${remedy}`)
}

/** Warns about each option that is set, and for which `remedyFor` returns a remedy. */
export function warnIgnoredOptions(
  caller: string,
  options: object,
  remedyFor: (name: string) => string | undefined,
): void {
  for (const [name, value] of Object.entries(options)) {
    const remedy = value === undefined ? undefined : remedyFor(name)
    if (remedy !== undefined) warnIgnored(caller, `the option ${name}`, remedy)
  }
}
