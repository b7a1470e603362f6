import type { KubeRequest } from './message.ts'

/**
 * Recovers the individual values of repeated `Impersonate-*` headers from the raw headers. The host has joined the values
 * with commas, but splitting them again would be wrong, because a group name may contain a comma.
 *
 * @param lines returns the raw headers as alternating names and values
 */
export function repeatedHeadersOf(
  headers: KubeRequest['headers'],
  lines: () => readonly string[],
): KubeRequest['repeatedHeaders'] {
  const repeated = new Map<string, string[]>()
  for (const name in headers) {
    if (name.startsWith('impersonate-') && headers[name]?.includes(',')) repeated.set(name, [])
  }
  if (repeated.size === 0) return undefined
  const raw = lines()
  for (let index = 0; index < raw.length; index += 2) repeated.get(raw[index]!.toLowerCase())?.push(raw[index + 1]!)
  return Object.fromEntries([...repeated].filter(([, values]) => values.length > 1))
}
