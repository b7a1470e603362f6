type Match = Readonly<Record<string, string | undefined>> | ((...args: never[]) => boolean)

/** Whether two matches are the same function, or require the same fields. The dashboard also uses this function. */
export function isSameMatch(a: Match = {}, b: Match = {}): boolean {
  if (typeof a === 'function' || typeof b === 'function') return a === b
  return Object.keys({ ...a, ...b }).every((name) => a[name] === b[name])
}
