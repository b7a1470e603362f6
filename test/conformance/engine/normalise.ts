import type { Answer, RawAnswer, Scenario } from './scenario.ts'

/**
 * Replaces values that vary between correct servers with placeholders. Resource versions become their rank, which
 * preserves their order. Equal uids, timestamps, tokens and generated names get equal placeholders.
 */
export function normalise(
  answers: readonly RawAnswer[],
  { keepBookmarks = false, generatedNames = [] }: Pick<Scenario, 'keepBookmarks' | 'generatedNames'> = {},
): Answer[] {
  const symbols = new Symbols(answers, generatedNames)
  return answers.map((raw) => ({
    id: raw.id,
    ...(raw.failed ? { failed: raw.failed } : {}),
    ...(raw.status === undefined ? {} : { status: raw.status }),
    ...(raw.headers ? { headers: symbols.value(raw.headers) } : {}),
    ...(raw.streams ? { streams: true } : {}),
    ...(raw.elapsedMs === undefined ? {} : { waited: classifyWait(raw.elapsedMs) }),
    ...('body' in raw ? { body: symbols.value(raw.body) } : {}),
    ...(raw.changed ? { changed: raw.changed } : {}),
    ...(raw.events ? { events: symbols.events(raw.events as readonly WatchEvent[], keepBookmarks) } : {}),
    ...(raw.events && raw.ended ? { ended: true } : {}),
  }))
}

interface WatchEvent {
  readonly type?: string
  readonly object?: { readonly metadata?: { readonly annotations?: Readonly<Record<string, string>> } }
}

/** Classifies a response time. `3s` means that the read waited for the watch cache's three-second timeout. */
function classifyWait(ms: number): NonNullable<Answer['waited']> {
  if (ms < 2900) return 'no'
  return ms < 4500 ? '3s' : 'long'
}

const UUID = /[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}/g
const TIME = /\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z/g

/** Placeholders for resource versions, tokens and ages that appear inside longer strings. */
const TEXT_RULES: readonly (readonly [RegExp, string])[] = [
  [/(Too large resource version: )(\d+)(, current: )(\d+)/g, '$1$$rv$3$$rv'],
  [/(too old resource version: )(\d+)( \()(\d+)(\))/g, '$1$$rv$3$$rv$5'],
  [/(too old resource version: )(\d+)/g, '$1$$rv'],
  [/(resourceVersion\\*":\\*")[1-9]\d*/g, '$1$$rv'],
  [/(ResourceVersion in (?:the precondition|record) \()\d+/g, '$1$$rv'],
  [/(not decodable revision=)\d+/g, '$1$$rv'],
  [/(resourceVersion: ")[1-9]\d*/g, '$1$$rv'],
  [/\beyJ[\w-]+\.[\w-]+\.[\w-]+/g, '$$jwt'],
  [/\((\d+[smhdy])+ ago\)/g, '($$age ago)'],
]

class Symbols {
  readonly #ranks: ReadonlyMap<string, string>
  readonly #uids = new Map<string, string>()
  readonly #tokens = new Map<string, string>()
  readonly #generated = new Map<string, string>()
  readonly #generatedNames: readonly RegExp[]

  constructor(answers: readonly RawAnswer[], generatedNames: readonly string[]) {
    this.#ranks = ranksOf(answers)
    this.#generatedNames = generatedNames.map((prefix) => new RegExp(`${prefix}[bcdfghjklmnpqrstvwxz2456789]{5}`, 'g'))
  }

  events(events: readonly WatchEvent[], keepBookmarks: boolean): unknown[] {
    const kept = events.filter(
      ({ type, object }) =>
        type !== 'BOOKMARK' || keepBookmarks || object?.metadata?.annotations?.['k8s.io/initial-events-end'],
    )
    const named = kept.map((event) => this.value(event) as WatchEvent)
    // Drop repeated bookmarks. A timer with jitter sends them, so their number varies.
    return named.filter(
      (event, i) => event.type !== 'BOOKMARK' || JSON.stringify(event) !== JSON.stringify(named[i - 1]),
    )
  }

  value(value: unknown, key?: string): unknown {
    if (typeof value === 'string') return this.#string(value, key)
    if (Array.isArray(value)) return this.#list(value, key)
    if (value && typeof value === 'object') return this.#object(value as Readonly<Record<string, unknown>>, key)
    return value
  }

  #list(list: readonly unknown[], key: string | undefined): unknown[] {
    if (key === 'cells') return list.map((cell) => (isAge(cell) ? '$age' : this.value(cell, 'cell')))
    return list.map((item) => this.value(item, key === 'columnDefinitions' ? key : undefined))
  }

  #object(object: Readonly<Record<string, unknown>>, key: string | undefined): unknown {
    const names = Object.keys(object).sort()
    // Use Object.fromEntries, because an assignment would lose a field named `__proto__`.
    const out = Object.fromEntries(names.map((name) => [this.#text(name), this.value(object[name], name)]))
    if (object['kind'] === 'Status') sortCauses(out as StatusLike)
    if (object['kind'] === 'SelfSubjectRulesReview') sortRules(out['status'])
    // Drop an audit event's source IPs and latency annotations, which vary between runs.
    if (object['apiVersion'] === 'audit.k8s.io/v1') delete out['sourceIPs']
    for (const name of names) if (name.startsWith('apiserver.latency.k8s.io/')) delete out[name]
    // Drop the descriptions of Table columns, which do not affect behaviour.
    if (key === 'columnDefinitions') delete out['description']
    return out
  }

  #string(value: string, key: string | undefined): unknown {
    if (key === 'serverAddress') return '$address'
    if (key === 'resourceVersion' && this.#ranks.has(value)) return this.#ranks.get(value)
    if (key === 'continue' && value) return this.#token(value)
    return this.#text(value)
  }

  #token(value: string): unknown {
    const token = decodeContinue(value)
    if (!token) return nameIn(this.#tokens, value, 'token')
    const { rv } = token
    return { $token: { ...token, ...(Number(rv) > 0 ? { rv: this.#ranks.get(String(rv)) } : {}) } }
  }

  #text(text: string): string {
    let named = text
      .replace(UUID, (uid) => nameIn(this.#uids, uid, 'uid'))
      .replace(TIME, (time) => (time.includes('.') ? '$microtime' : '$time'))
    for (const [pattern, by] of TEXT_RULES) named = named.replace(pattern, by)
    for (const pattern of this.#generatedNames)
      named = named.replace(pattern, (name) => nameIn(this.#generated, name, 'gen'))
    return named
  }
}

function nameIn(names: Map<string, string>, value: string, prefix: string): string {
  const known = names.get(value)
  if (known !== undefined) return known
  const name = `$${prefix}${names.size + 1}`
  names.set(value, name)
  return name
}

const isAge = (cell: unknown): boolean => typeof cell === 'string' && /^(\d+[smhdy])+$/.test(cell)

/** Maps every resource version in the responses to `$rv1`, `$rv2` and so on, in ascending order. */
function ranksOf(answers: readonly RawAnswer[]): ReadonlyMap<string, string> {
  const versions = new Set<string>()
  visit(answers, (text, key) => {
    if (key === 'resourceVersion' && /^[1-9]\d*$/.test(text)) versions.add(text)
    if (key !== 'continue' || !text) return
    const rv = decodeContinue(text)?.rv
    if (Number(rv) > 0) versions.add(String(rv))
  })
  const ranked = [...versions].sort((a, b) => (BigInt(a) < BigInt(b) ? -1 : 1))
  return new Map(ranked.map((version, i) => [version, `$rv${i + 1}`]))
}

/** Calls `found` for every string with the name of its field. */
function visit(value: unknown, found: (text: string, key: string | undefined) => void, key?: string): void {
  if (typeof value === 'string') found(value, key)
  else if (Array.isArray(value)) for (const item of value) visit(item, found)
  else if (value && typeof value === 'object')
    for (const [name, item] of Object.entries(value)) visit(item, found, name)
}

function decodeContinue(token: string): { readonly rv?: unknown } | undefined {
  try {
    return JSON.parse(Buffer.from(token, 'base64url').toString()) as { rv?: unknown }
  } catch {
    return undefined
  }
}

interface StatusLike {
  message?: string
  details?: { causes?: { field?: string; message?: string }[] }
}

/** Sorts a Status's causes and masks their list in its message, because their order varies. */
function sortCauses(status: StatusLike): void {
  const causes = status.details?.causes
  if (!causes || causes.length < 2) return
  const order = ({ field = '', message = '' }: (typeof causes)[number]): string => `${field} ${message}`
  causes.sort((a, b) => (order(a) < order(b) ? -1 : 1))
  if (status.message) status.message = status.message.replace(/ is invalid: \[[^]*\]$/, ' is invalid: [$causes]')
}

/** Sorts the rules of a SelfSubjectRulesReview, which the server returns in the random order of their bindings. */
function sortRules(status: unknown): void {
  for (const rules of Object.values(Object(status) as object)) {
    if (!Array.isArray(rules)) continue
    const texts = new Map(rules.map((rule) => [rule, JSON.stringify(rule)]))
    rules.sort((a, b) => (texts.get(a)! < texts.get(b)! ? -1 : 1))
  }
}
