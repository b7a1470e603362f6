// Windows ignores the case of variable names. Node does so only for `process.env` on the main thread, and not for a
// worker's, or for a copy.

type Variable = readonly [name: string, value: string | undefined]

/** Returns this process's environment with `variables` added. As in kubectl, the last variable of a name wins. */
export function environmentWith(variables: readonly Variable[]): NodeJS.ProcessEnv {
  return Object.fromEntries(byName([...Object.entries(process.env), ...variables]).values())
}

/** @param name in upper case */
export function variableOf(environment: NodeJS.ProcessEnv, name: string): string | undefined {
  return byName(Object.entries(environment)).get(name)?.[1]
}

function byName(variables: readonly Variable[]): Map<string, Variable> {
  const ignoresCase = process.platform === 'win32'
  return new Map(variables.map(([name, value]) => [ignoresCase ? name.toUpperCase() : name, [name, value]]))
}
