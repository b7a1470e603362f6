import { growth, readMetrics, type Samples } from './metrics.ts'
import { normalise } from './normalise.ts'
import { OpenWatch } from './open-watch.ts'
import type {
  Answer,
  AuditStep,
  CollectStep,
  MetricsStep,
  RawAnswer,
  RequestStep,
  Scenario,
  Step,
  Target,
  TargetClock,
} from './scenario.ts'
import { fill } from './template.ts'

const KEPT_HEADERS = new Set(['content-type', 'retry-after', 'warning', 'cache-control', 'location', 'allow'])

/** The server derives the default field manager's name from this User-Agent. */
const USER_AGENT = 'golden/1.0'

const realClock: TargetClock = {
  now: () => performance.now(),
  sleep: (ms) => new Promise((resolve) => setTimeout(resolve, ms)),
  setTimeout: (callback, ms) => setTimeout(callback, ms),
  clearTimeout: (handle) => clearTimeout(handle as NodeJS.Timeout),
}

/**
 * Runs a scenario's steps against a server, using only the platform's fetch, and returns the normalized responses.
 * docs/reference/conformance.md describes the comparison.
 */
export async function runScenario(scenario: Scenario, target: Target): Promise<Answer[]> {
  const run = new Run(target)
  try {
    for (const step of scenario.steps) await run.take(step)
  } finally {
    run.close()
  }
  return normalise(run.answers, scenario)
}

class Run {
  readonly answers: RawAnswer[] = []
  readonly #target: Target
  readonly #clock: TargetClock
  readonly #fetch: typeof fetch
  readonly #bodies: Record<string, unknown> = {}
  readonly #watches = new Map<string, OpenWatch>()

  constructor(target: Target) {
    this.#target = target
    this.#clock = target.clock ?? realClock
    this.#fetch = target.fetch ?? fetch
  }

  async take(step: Step): Promise<void> {
    if ('sleep' in step) await this.#clock.sleep(step.sleep)
    else if ('control' in step) await this.#target.control(step.control, this.#arguments(step.args))
    else if ('metrics' in step) await this.#readMetrics(step)
    else if ('collect' in step) await this.#collect(step)
    else if ('audit' in step) await this.#readAudit(step)
    else await this.#send(step)
  }

  close(): void {
    for (const watch of this.#watches.values()) watch.close()
  }

  #arguments(args: Readonly<Record<string, string | number>> = {}): Record<string, string> {
    const filled = Object.entries(fill(args, this.#bodies))
    return Object.fromEntries(filled.map(([name, value]) => [name, String(value)]))
  }

  async #readMetrics(step: MetricsStep): Promise<void> {
    const { base, headers } = this.#target
    const response = await this.#fetch(`${base}/metrics`, headers ? { headers } : {})
    const now = readMetrics(await response.text(), step)
    this.#bodies[step.id] = now
    const { id, since } = step
    this.answers.push(since ? { id, changed: growth(now, this.#bodies[since] as Samples) } : { id })
  }

  async #readAudit({ id }: AuditStep): Promise<void> {
    const events = (await this.#target.audit?.()) ?? []
    this.answers.push({
      id,
      body: events.filter((event) => (event as { userAgent?: string }).userAgent === USER_AGENT),
    })
  }

  async #collect(step: CollectStep): Promise<void> {
    const watch = this.#watches.get(step.collect)
    const id = step.id ?? `${step.collect}-events`
    if (!watch) {
      if (!this.answers.some((one) => one.id === step.collect)) throw new Error(`no watch ${step.collect} is open`)
      // Older Kubernetes versions reject some of the watches that a scenario opens.
      this.answers.push({ id, failed: 'the watch was rejected' })
      return
    }
    await watch.gather(step, this.#clock)
    const { ended } = watch
    if (step.keepOpen !== true) watch.close()
    const events = watch.events.slice(step.from ?? 0)
    this.answers.push({ id, ended, events })
    this.#bodies[id] = { events }
  }

  async #send(step: RequestStep): Promise<void> {
    const { id } = step
    const url = this.#target.base + fill(step.path, this.#bodies)
    const init = this.#init(step)
    const abort = new AbortController()
    const started = this.#clock.now()
    const timer = this.#clock.setTimeout(() => abort.abort(), step.timeoutMs ?? 30_000)
    try {
      const response = await this.#fetch(url, { ...init, signal: abort.signal }).catch(reasonOf)
      if (typeof response === 'string') {
        this.answers.push({ id, failed: response })
        return
      }
      const { status } = response
      const headers = Object.fromEntries([...response.headers].filter(([name]) => KEPT_HEADERS.has(name)))
      if (step.watch && status === 200) {
        this.#watches.set(id, new OpenWatch(response.body, abort))
        this.answers.push({ id, status, headers })
        return
      }
      const text = await response.text().catch(() => undefined)
      if (text === undefined) {
        this.answers.push({ id, status, headers, streams: true })
        return
      }
      const body = parseBody(text, response.headers.get('content-type') ?? '')
      this.#bodies[id] = body
      this.answers.push({ id, status, headers, body, elapsedMs: Math.round(this.#clock.now() - started) })
    } finally {
      this.#clock.clearTimeout(timer)
    }
  }

  #init(step: RequestStep): RequestInit {
    const headers: Record<string, string> = { ...this.#target.headers, ...fill(step.headers ?? {}, this.#bodies) }
    const given = new Set(Object.keys(headers).map((name) => name.toLowerCase()))
    let body: string | undefined
    if (step.rawBody !== undefined) body = fill(step.rawBody, this.#bodies)
    else if (step.body !== undefined) body = JSON.stringify(fill(step.body, this.#bodies))
    if (body !== undefined && !given.has('content-type')) headers['content-type'] = 'application/json'
    if (!given.has('user-agent')) headers['user-agent'] = USER_AGENT
    return { method: step.method, headers, ...(body === undefined ? {} : { body }) }
  }
}

/** Returns the code or name of a fetch error, such as `ECONNREFUSED` or `AbortError`. */
function reasonOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error)
  const { code } = (error.cause ?? {}) as { code?: string }
  return code ?? error.name
}

function parseBody(text: string, contentType: string): unknown {
  if (text === '') return null
  if (!contentType.includes('json')) return { $text: text }
  try {
    return JSON.parse(text) as unknown
  } catch {
    return { $unparsed: text }
  }
}
