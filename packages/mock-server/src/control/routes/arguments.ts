import { goQuote } from '@freshread/core/apiserver'
import type { KubeRequest } from '../../apiserver/wire/message.ts'
import { firstValue, parseQuery } from '../../apiserver/wire/query.ts'
import { fieldsFor } from '../created-name.ts'
import { MATCH_FIELDS } from '../faults/faults.ts'
import type { FaultMatch, StatusFault } from '../faults/request-fault.ts'
import type { ThrottleOptions } from '../faults/throttle.ts'
import type { JournalEntry } from '../journal/journal.ts'

/** The arguments of a control request, from its query or its JSON body. */
export class Arguments {
  /** The body as text. */
  readonly body: string
  readonly #query: string
  #read: Readonly<Record<string, unknown>> | undefined

  constructor({ query, body }: KubeRequest) {
    this.#query = query
    this.body = new TextDecoder().decode(body)
  }

  get #given(): Readonly<Record<string, unknown>> {
    if (this.#read === undefined) {
      const query = parseQuery(this.#query)
      const inQuery = [...query.keys()].map((name) => [name, firstValue(query, name)] as const)
      this.#read = Object.fromEntries([...inQuery, ...Object.entries(objectIn(this.body))])
    }
    return this.#read
  }

  text(name: string): string | undefined {
    const value = this.#given[name]
    if (typeof value === 'object' && value !== null) {
      throw new TypeError(`${name} must be a string or a number, got ${JSON.stringify(value).slice(0, 100)}`)
    }
    return value === undefined || value === '' ? undefined : String(value)
  }

  integer(name: string): number | undefined {
    const value = this.text(name)
    if (value === undefined) return undefined
    if (!/^\d{1,15}$/.test(value)) throw new TypeError(`${name} must be a whole number, got ${goQuote(value)}`)
    return Number(value)
  }

  /** Returns a required integer. */
  needed(name: string): number {
    const value = this.integer(name)
    if (value === undefined) throw new TypeError(`${name} is missing: expected a whole number`)
    return value
  }

  flag(name: string): boolean {
    const value = this.text(name) ?? 'false'
    if (!/^(true|false)$/.test(value)) throw new TypeError(`${name} must be true or false, got ${goQuote(value)}`)
    return value === 'true'
  }

  /**
   * Returns the filter to pass to a control method. It holds the `resource` argument. It also holds any unknown
   * arguments, so that the method can reject them.
   *
   * @param others the operation's other valid arguments, which are left out of the filter
   */
  filter(...others: readonly string[]): { readonly resource?: string } {
    const unknown = Object.entries(this.#given).filter(([name]) => name !== 'resource' && !others.includes(name))
    const resource = this.text('resource')
    return { ...Object.fromEntries(unknown), ...(resource !== undefined && { resource }) }
  }

  /** Returns the options of a throttle. They include any unknown arguments, so that the method can reject them. */
  throttle(): Required<ThrottleOptions> {
    return {
      ...Object.fromEntries(Object.entries(this.#given).filter(([name]) => !MATCH_FIELDS.includes(name))),
      concurrency: this.needed('concurrency'),
      serviceMs: this.integer('serviceMs'),
      retryAfterSeconds: this.text('retryAfterSeconds') === 'adaptive' ? 'adaptive' : this.integer('retryAfterSeconds'),
      match: this.match(),
    }
  }

  /**
   * Returns the fields that select the requests for a fault or latency. They come from the `match` argument or, if that
   * is absent, from top-level arguments such as `verb=list`.
   */
  match(): FaultMatch | undefined {
    const { match } = this.#given
    if (match !== undefined) return match as FaultMatch
    const fields = MATCH_FIELDS.filter((name) => this.#given[name] !== undefined)
    return fields.length === 0 ? undefined : Object.fromEntries(fields.map((name) => [name, String(this.#given[name])]))
  }

  fault(): StatusFault {
    const own = Object.entries(this.#given).filter(([name]) => !MATCH_FIELDS.includes(name))
    const numbers = ['status', 'times', 'retryAfterSeconds'].flatMap((name) => {
      const value = this.integer(name)
      return value === undefined ? [] : [[name, value] as const]
    })
    const match = this.match()
    return { ...Object.fromEntries([...own, ...numbers]), ...(match && { match }) } as unknown as StatusFault
  }

  /** Like {@link Arguments.describes}, but finds a create by the name in its body, as a `JournalFilter` does. */
  describesRequest(entry: JournalEntry): boolean {
    return this.describes('journal', fieldsFor(this.#given, entry))
  }

  /**
   * Uses the arguments as a filter for a journal or audit entry. Returns true if each argument equals the entry's field
   * of the same name.
   *
   * @param log the operation's name, for error messages
   */
  describes(log: string, entry: object): boolean {
    return Object.entries(this.#given).every(([name, value]) => {
      if (!Object.hasOwn(entry, name)) throw new TypeError(`${log}: unknown filter field ${name}`)
      return String((entry as Readonly<Record<string, unknown>>)[name] ?? '') === String(value)
    })
  }
}

function objectIn(body: string): object {
  if (body.trim() === '') return {}
  try {
    const value = JSON.parse(body) as unknown
    if (typeof value === 'object' && value !== null && !Array.isArray(value)) return value
  } catch {
    // Ignore the parse error. Invalid JSON falls through to the error below.
  }
  throw new TypeError('the body must be a JSON object')
}
