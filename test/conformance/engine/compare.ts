/** A path at which a response differs from the expected response. */
export interface Difference {
  readonly path: string
  readonly want: unknown
  readonly got: unknown
}

/** Returns up to about 200 differences between two normalized responses, ignoring implementation details. */
export function differences(want: unknown, got: unknown): Difference[] {
  return exactDifferences(tidy(want), tidy(got))
}

/** Returns up to about 200 differences between two values. The order of `managedFields` is ignored. */
export function exactDifferences(want: unknown, got: unknown): Difference[] {
  const found: Difference[] = []
  compare(want, got, '', found)
  return found
}

type Fields = Readonly<Record<string, unknown>>

const MAX_DIFFERENCES = 200
const BUILD_DETAILS = new Set(['goVersion', 'compiler', 'platform', 'gitCommit', 'gitTreeState', 'buildDate'])

/** Removes implementation details that the mock need not reproduce, such as Go type names, hashes and build details. */
function tidy(value: unknown, key?: string): unknown {
  if (typeof value === 'string') return tidyText(value)
  if (Array.isArray(value)) {
    const kept = key === 'paths' ? value.filter((path) => !isHealthCheck(path)) : value
    return kept.map((item) => tidy(item))
  }
  if (value === null || typeof value !== 'object') return value
  const isVersion = Boolean((value as Fields)['goVersion'])
  const kept = Object.entries(value).filter(
    ([name]) => !(isVersion && BUILD_DETAILS.has(name)) && !(key === 'changed' && isTimingSensitiveBucket(name)),
  )
  return Object.fromEntries(kept.map(([name, item]) => [name, tidy(item, name)]))
}

function tidyText(text: string): string {
  return text
    .replace(/Invalid value: "\{(?:[^"\\]|\\.)*\}"/g, 'Invalid value: "$object"')
    .replace(/got &value\.\w+\{[^}]*\}/g, 'got $value')
    .replace(/\?hash=[0-9A-Fa-f]+/g, '')
}

/** Whether a path is the health check of one of the real server's internal components. */
const isHealthCheck = (path: unknown): boolean => /\/poststarthook\/|^\/(healthz|livez|readyz)\//.test(String(path))

/**
 * Whether a histogram bucket depends too much on timing to compare. Only the 5 ms, 2 s and +Inf buckets are compared.
 */
const isTimingSensitiveBucket = (sample: string): boolean =>
  /_bucket\{/.test(sample) && !/le="(0\.005|2|\+Inf)"/.test(sample)

const kindOf = (value: unknown): string => {
  if (Array.isArray(value)) return 'array'
  return value === null ? 'null' : typeof value
}

function compare(want: unknown, got: unknown, path: string, found: Difference[]): void {
  if (found.length > MAX_DIFFERENCES || want === got) return
  const kind = kindOf(want)
  if (kind !== kindOf(got) || (kind !== 'object' && kind !== 'array')) {
    found.push({ path, want, got })
    return
  }
  const [wanted, have] = [want as Fields, got as Fields]
  for (const key of new Set([...Object.keys(wanted), ...Object.keys(have)])) {
    const below = path ? `${path}.${key}` : key
    const [inWanted, inHave] = [Object.hasOwn(wanted, key), Object.hasOwn(have, key)]
    const [a, b] = [inWanted ? wanted[key] : undefined, inHave ? have[key] : undefined]
    if (!inWanted || !inHave) found.push({ path: below, want: a, got: b })
    else if (key === 'managedFields' && Array.isArray(a) && Array.isArray(b))
      compare(byManager(a as Manager[]), byManager(b as Manager[]), below, found)
    else compare(a, b, below, found)
  }
}

interface Manager {
  readonly manager: string
  readonly operation: string
  readonly apiVersion: string
  readonly subresource?: string
}

/**
 * Sorts `managedFields` entries without regard to time. The server sorts them by a timestamp in seconds, so its order
 * depends on whether two steps ran in the same second.
 */
function byManager(managers: readonly Manager[]): Manager[] {
  const order = ({ operation, manager, subresource = '', apiVersion }: Manager): string =>
    `${operation} ${manager} ${subresource} ${apiVersion}`
  return [...managers].sort((a, b) => (order(a) < order(b) ? -1 : 1))
}
