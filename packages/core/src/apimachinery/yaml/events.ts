import { newYAMLError } from './cursor.ts'
import type { Scanner, Token, TokenType } from './scanner.ts'

export interface YAMLEvent {
  readonly type:
    | 'document start'
    | 'document end'
    | 'stream end'
    | 'alias'
    | 'scalar'
    | 'sequence start'
    | 'sequence end'
    | 'mapping start'
    | 'mapping end'
  /** The zero-based line on which the event starts. */
  readonly line: number
  /** A scalar's text, or the name of an alias's anchor. */
  readonly value: string
  readonly anchor: string | undefined
  /** The full tag, such as `tag:yaml.org,2002:str`, or `''` if there is none. */
  readonly tag: string
  /** Whether a scalar is neither quoted nor tagged, so that its type is inferred from its text. */
  readonly implicit: boolean
}

/** The optional fields of an event. */
type Parts = Partial<Omit<YAMLEvent, 'type' | 'line'>>

/**
 * A parser state, which is a function that returns the next event. The states correspond to those in go-yaml's
 * `parserc.go`.
 */
type State = () => YAMLEvent

const DEFAULT_TAGS: readonly (readonly [string, string])[] = [
  ['!', '!'],
  ['!!', 'tag:yaml.org,2002:'],
]

/** Parses tokens into events without recursion (`go.yaml.in/yaml/v2: parserc.go`). */
export class EventReader {
  readonly #scanner: Scanner
  #state: State = () => this.#documentStart(true)
  /**
   * The states to return to, one for each node that is being parsed. When a node ends, the parser pops a state and
   * continues in it.
   */
  readonly #states: State[] = []
  #tags = new Map<string, string>()

  constructor(scanner: Scanner) {
    this.#scanner = scanner
  }

  /** Returns the next event. Throws a {@link YAMLSyntaxError} for invalid input. */
  next(): YAMLEvent {
    return this.#state()
  }

  #skip(): Token {
    this.#scanner.skip()
    return this.#scanner.peek()
  }

  /**
   * Throws a parser error with a zero-based line number. This matches go-yaml, whose parser errors count lines from 0
   * although its scanner errors count from 1.
   */
  #fail(problem: string, { line }: Token): never {
    throw newYAMLError(problem, line)
  }

  #event(type: YAMLEvent['type'], line: number, parts: Parts = {}): YAMLEvent {
    const { value = '', anchor, tag = '', implicit = false } = parts
    return { type, line, value, anchor, tag, implicit }
  }

  #empty(line: number): YAMLEvent {
    return this.#event('scalar', line, { implicit: true })
  }

  #documentStart(implicit: boolean): YAMLEvent {
    let token = this.#scanner.peek()
    while (!implicit && token.type === 'document end') token = this.#skip()
    const { line, type } = token
    if (type === 'stream end') return this.#event('stream end', line)
    if (implicit && type !== 'directive' && type !== 'document start') {
      this.#readDirectives()
      this.#states.push(this.#documentEnd)
      this.#state = () => this.#node(true, false)
      return this.#event('document start', line)
    }
    this.#readDirectives()
    token = this.#scanner.peek()
    if (token.type !== 'document start') this.#fail('did not find expected <document start>', token)
    this.#states.push(this.#documentEnd)
    this.#state = () => this.#documentContent()
    this.#scanner.skip()
    return this.#event('document start', line)
  }

  #documentContent(): YAMLEvent {
    const { type, line } = this.#scanner.peek()
    if (!DOCUMENT_ENDS.has(type)) return this.#node(true, false)
    this.#state = this.#states.pop()!
    return this.#empty(line)
  }

  readonly #documentEnd: State = () => {
    const { type, line } = this.#scanner.peek()
    if (type === 'document end') this.#scanner.skip()
    this.#tags = new Map()
    this.#state = () => this.#documentStart(false)
    return this.#event('document end', line)
  }

  #readDirectives(): void {
    let version = false
    for (let token = this.#scanner.peek(); token.type === 'directive'; token = this.#skip()) {
      const directive = token.directive!
      if (directive.name === 'YAML') {
        if (version) this.#fail('found duplicate %YAML directive', token)
        if (directive.version !== '1.1') this.#fail('found incompatible YAML document', token)
        version = true
      } else {
        if (this.#tags.has(directive.handle)) this.#fail('found duplicate %TAG directive', token)
        this.#tags.set(directive.handle, directive.prefix)
      }
    }
    for (const [handle, prefix] of DEFAULT_TAGS) if (!this.#tags.has(handle)) this.#tags.set(handle, prefix)
  }

  #node(block: boolean, indentless: boolean): YAMLEvent {
    let token = this.#scanner.peek()
    const { line } = token
    if (token.type === 'alias') {
      this.#scanner.skip()
      this.#state = this.#states.pop()!
      return this.#event('alias', line, { value: token.value })
    }
    let anchor: string | undefined
    let tagToken: Token | undefined
    for (let i = 0; i < 2; i++) {
      if (token.type === 'anchor' && anchor === undefined) anchor = token.value
      else if (token.type === 'tag' && tagToken === undefined) tagToken = token
      else break
      token = this.#skip()
    }
    const tag = tagToken === undefined ? '' : this.#fullTag(tagToken)
    const parts: Parts = { anchor, tag }
    if (indentless && token.type === 'block entry') {
      this.#state = this.#indentlessEntry
      return this.#event('sequence start', line, parts)
    }
    if (token.type === 'scalar') {
      this.#scanner.skip()
      this.#state = this.#states.pop()!
      const implicit = (tag === '' && token.plain === true) || tag === '!'
      return this.#event('scalar', line, { anchor, tag, value: token.value, implicit })
    }
    const first = this.#firstOf(token.type, block)
    if (first !== undefined) {
      this.#scanner.skip()
      this.#state = first
      return this.#event(token.type.includes('sequence') ? 'sequence start' : 'mapping start', line, parts)
    }
    if (anchor === undefined && tag === '') this.#fail('did not find expected node content', token)
    this.#state = this.#states.pop()!
    return this.#event('scalar', line, { anchor, tag, implicit: tag === '' })
  }

  #fullTag(token: Token): string {
    const { handle, suffix } = token.tag!
    if (handle === '') return suffix
    const prefix = this.#tags.get(handle)
    if (prefix === undefined) this.#fail('found undefined tag handle', token)
    return prefix + suffix
  }

  /** If this token starts a collection, returns the state that parses its first entry. */
  #firstOf(type: TokenType, block: boolean): State | undefined {
    if (type === 'flow sequence start') return () => this.#flowItem(true)
    if (type === 'flow mapping start') return () => this.#flowKey(true)
    if (block && type === 'block sequence start') return this.#blockItem
    return block && type === 'block mapping start' ? this.#blockKey : undefined
  }

  #endCollection(type: 'sequence end' | 'mapping end', line: number): YAMLEvent {
    this.#state = this.#states.pop()!
    return this.#event(type, line)
  }

  /**
   * Parses the node that starts at `token`, then continues in `state`. If the token's type is in `ends`, the input has
   * no node here, so this emits an empty scalar instead.
   */
  #nodeUnless(ends: ReadonlySet<TokenType>, token: Token, state: State, line: number): YAMLEvent {
    if (ends.has(token.type)) {
      this.#state = state
      return this.#empty(line)
    }
    this.#states.push(state)
    // A sequence may have the same indentation as its parent only if it is the key or value of a block mapping.
    return this.#node(BLOCK_ENDS.has(ends), ends === KEY_ENDS)
  }

  readonly #blockItem: State = () => {
    const token = this.#scanner.peek()
    if (token.type === 'block entry') return this.#nodeUnless(ITEM_ENDS, this.#skip(), this.#blockItem, token.line)
    if (token.type !== 'block end') this.#fail("did not find expected '-' indicator", token)
    this.#scanner.skip()
    return this.#endCollection('sequence end', token.line)
  }

  readonly #indentlessEntry: State = () => {
    const token = this.#scanner.peek()
    if (token.type !== 'block entry') return this.#endCollection('sequence end', token.line)
    return this.#nodeUnless(INDENTLESS_ENDS, this.#skip(), this.#indentlessEntry, token.line)
  }

  readonly #blockKey: State = () => {
    const token = this.#scanner.peek()
    if (token.type === 'key') return this.#nodeUnless(KEY_ENDS, this.#skip(), this.#blockValue, token.line)
    if (token.type !== 'block end') this.#fail('did not find expected key', token)
    this.#scanner.skip()
    return this.#endCollection('mapping end', token.line)
  }

  readonly #blockValue: State = () => {
    const token = this.#scanner.peek()
    if (token.type === 'value') return this.#nodeUnless(KEY_ENDS, this.#skip(), this.#blockKey, token.line)
    this.#state = this.#blockKey
    return this.#empty(token.line)
  }

  #flowItem(first: boolean): YAMLEvent {
    let token = this.#scanner.peek()
    if (token.type !== 'flow sequence end') {
      if (!first) {
        if (token.type !== 'flow entry') this.#fail("did not find expected ',' or ']'", token)
        token = this.#skip()
      }
      if (token.type === 'key') {
        // In `[a: b]`, the list item is a map with one pair, so start a mapping here.
        this.#scanner.skip()
        this.#state = this.#pairKey
        return this.#event('mapping start', token.line)
      }
      if (token.type !== 'flow sequence end') {
        this.#states.push(() => this.#flowItem(false))
        return this.#node(false, false)
      }
    }
    this.#scanner.skip()
    return this.#endCollection('sequence end', token.line)
  }

  readonly #pairKey: State = () => {
    const token = this.#scanner.peek()
    if (!PAIR_ENDS.has(token.type)) {
      this.#states.push(this.#pairValue)
      return this.#node(false, false)
    }
    // The key is empty. go-yaml skips the next token here, whatever its type, so do the same.
    this.#scanner.skip()
    this.#state = this.#pairValue
    return this.#empty(token.line)
  }

  readonly #pairValue: State = () => {
    const token = this.#scanner.peek()
    if (token.type === 'value') return this.#nodeUnless(FLOW_ITEM_ENDS, this.#skip(), this.#pairEnd, token.line)
    this.#state = this.#pairEnd
    return this.#empty(token.line)
  }

  readonly #pairEnd: State = () => {
    this.#state = () => this.#flowItem(false)
    return this.#event('mapping end', this.#scanner.peek().line)
  }

  #flowKey(first: boolean): YAMLEvent {
    let token = this.#scanner.peek()
    if (token.type !== 'flow mapping end') {
      if (!first) {
        if (token.type !== 'flow entry') this.#fail("did not find expected ',' or '}'", token)
        token = this.#skip()
      }
      if (token.type === 'key') {
        token = this.#skip()
        return this.#nodeUnless(FLOW_KEY_ENDS, token, this.#flowValue, token.line)
      }
      if (token.type !== 'flow mapping end') {
        this.#states.push(() => {
          this.#state = () => this.#flowKey(false)
          return this.#empty(this.#scanner.peek().line)
        })
        return this.#node(false, false)
      }
    }
    this.#scanner.skip()
    return this.#endCollection('mapping end', token.line)
  }

  readonly #flowValue: State = () => {
    const token = this.#scanner.peek()
    const next: State = () => this.#flowKey(false)
    if (token.type === 'value') return this.#nodeUnless(FLOW_VALUE_ENDS, this.#skip(), next, token.line)
    this.#state = next
    return this.#empty(token.line)
  }
}

const DOCUMENT_ENDS: ReadonlySet<TokenType> = new Set(['directive', 'document start', 'document end', 'stream end'])
const ITEM_ENDS: ReadonlySet<TokenType> = new Set(['block entry', 'block end'])
const INDENTLESS_ENDS: ReadonlySet<TokenType> = new Set(['block entry', 'key', 'value', 'block end'])
const KEY_ENDS: ReadonlySet<TokenType> = new Set(['key', 'value', 'block end'])
const BLOCK_ENDS: ReadonlySet<ReadonlySet<TokenType>> = new Set([ITEM_ENDS, INDENTLESS_ENDS, KEY_ENDS])
const PAIR_ENDS: ReadonlySet<TokenType> = new Set(['value', 'flow entry', 'flow sequence end'])
const FLOW_ITEM_ENDS: ReadonlySet<TokenType> = new Set(['flow entry', 'flow sequence end'])
const FLOW_KEY_ENDS: ReadonlySet<TokenType> = new Set(['value', 'flow entry', 'flow mapping end'])
const FLOW_VALUE_ENDS: ReadonlySet<TokenType> = new Set(['flow entry', 'flow mapping end'])
