import { checkOptionNames, goQuote } from '@freshread/core/apiserver'
import type { KubeRequest } from '../../apiserver/wire/message.ts'
import { firstValue, parseQuery } from '../../apiserver/wire/query.ts'
import { fieldsFor } from '../created-name.ts'
import { MATCH_NAMES, type FaultMatch, type StatusFault } from '../faults/request-fault.ts'
import type { ThrottleOptions } from '../faults/throttle.ts'
import type { JournalEntry } from '../journal/journal.ts'
import type { Control } from '../control.ts'

const MATCH_FIELDS = Object.keys(MATCH_NAMES)

/** The arguments of a control request, from its query or its JSON body. */
export class Arguments {
  /** The body as text. */
  readonly body: string
  readonly #query: string
  readonly #isClientGo: boolean
  #read: Readonly<Record<string, unknown>> | undefined

  constructor({ query, body, headers }: KubeRequest) {
    this.#isClientGo = (headers['user-agent'] ?? '').includes(' kubernetes/')
    this.#query = query
    this.body = new TextDecoder().decode(body)
  }

  /** Every argument, as it was sent. */
  get all(): Readonly<Record<string, unknown>> {
    if (this.#read === undefined) {
      const query = parseQuery(this.#query)
      // client-go adds its configured timeout to every request, as kubectl does with --request-timeout and --raw.
      const names = [...query.keys()].filter((name) => !(this.#isClientGo && name === 'timeout'))
      const inQuery = names.map((name) => [name, firstValue(query, name)] as const)
      this.#read = Object.fromEntries([...inQuery, ...Object.entries(objectIn(this.body))])
    }
    return this.#read
  }

  /** @throws TypeError if an argument is not in `names` */
  checkNames(route: string, names: object): void {
    const hasNone = Object.keys(names).length === 0
    checkOptionNames(route, this.all, names, () => (hasNone ? 'this route has no options' : undefined))
  }

  text(name: string): string | undefined {
    const value = this.all[name]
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

  filter(): { readonly resource?: string } {
    const resource = this.text('resource')
    return resource === undefined ? {} : { resource }
  }

  /** The options of `dropWatches`. */
  dropOptions(): NonNullable<Parameters<Control['dropWatches']>[0]> {
    return { ...this.filter(), clean: this.flag('clean'), expired: this.flag('expired') }
  }

  throttle(): Required<ThrottleOptions> {
    return {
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
    const { match } = this.all
    const fields = MATCH_FIELDS.filter((name) => this.all[name] !== undefined)
    if (match !== undefined && fields.length > 0)
      throw new TypeError(`${fields[0]} cannot be combined with match; move it into match`)
    if (match !== undefined) return match as FaultMatch
    return fields.length === 0 ? undefined : Object.fromEntries(fields.map((name) => [name, String(this.all[name])]))
  }

  fault(): StatusFault {
    const own = Object.entries(this.all).filter(([name]) => !MATCH_FIELDS.includes(name))
    const numbers = ['status', 'times', 'retryAfterSeconds'].flatMap((name) => {
      const value = this.integer(name)
      return value === undefined ? [] : [[name, value] as const]
    })
    const match = this.match()
    return { ...Object.fromEntries([...own, ...numbers]), ...(match && { match }) } as unknown as StatusFault
  }

  /** Like {@link Arguments.describes}, but finds a create by the name in its body, as a `JournalFilter` does. */
  describesRequest(entry: JournalEntry): boolean {
    return this.describes(fieldsFor(this.all, entry))
  }

  /**
   * Uses the arguments as a filter for a journal or audit entry. Returns true if each argument equals the entry's field
   * of the same name.
   */
  describes(entry: object): boolean {
    return Object.entries(this.all).every(([name, value]) => String(Reflect.get(entry, name) ?? '') === String(value))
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
