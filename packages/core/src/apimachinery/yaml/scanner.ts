import { END, isBlankOrEnd, isBreak, SPACE, TAB, type Cursor } from './cursor.ts'
import { readBlock, readPlain, readQuoted } from './scalars.ts'
import { readAnchor, readDirective, readTag, type Directive, type TagName } from './tags.ts'

export type TokenType =
  | 'stream end'
  | 'directive'
  | 'document start'
  | 'document end'
  | 'block sequence start'
  | 'block mapping start'
  | 'block end'
  | 'flow sequence start'
  | 'flow sequence end'
  | 'flow mapping start'
  | 'flow mapping end'
  | 'block entry'
  | 'flow entry'
  | 'key'
  | 'value'
  | 'alias'
  | 'anchor'
  | 'tag'
  | 'scalar'

export interface Token {
  readonly type: TokenType
  /** The zero-based line on which the token starts. */
  readonly line: number
  /** A scalar's text, or the name of an alias or anchor. */
  readonly value: string
  /** Whether a scalar is plain, that is, neither quoted nor a block. */
  readonly plain?: boolean
  readonly tag?: TagName
  readonly directive?: Directive
}

/** The position of a token that may turn out to be a map key. The token is a key if a colon follows it on the same line. */
interface SimpleKey {
  possible: boolean
  readonly tokenNumber: number
  readonly at: number
  readonly line: number
  readonly column: number
  /** Whether the token must be a key, because it starts at the indentation of the enclosing block collection. */
  readonly required: boolean
}

/**
 * The maximum nesting depth, which applies separately to brackets and to indented blocks (go-yaml's `max_flow_level`
 * and `max_indents`).
 */
const MAX_DEPTH = 10_000
/** The maximum length, in characters, of a key without a leading `?`. */
const MAX_KEY_LENGTH = 1024

const FLOW: Readonly<Record<string, TokenType>> = {
  '[': 'flow sequence start',
  '{': 'flow mapping start',
  ']': 'flow sequence end',
  '}': 'flow mapping end',
}

/**
 * Splits YAML into tokens (`go.yaml.in/yaml/v2: scannerc.go`). The scanner cannot tell that some text is a map key
 * until it reaches the colon after it. It therefore buffers the tokens of a possible key. When it finds the colon, it
 * inserts a `key` token before them.
 */
export class Scanner {
  readonly #cursor: Cursor
  #tokens: Token[] = []
  #head = 0
  /** The number of tokens that the parser has consumed. */
  #taken = 0
  #flowLevel = 0
  #indent = -1
  readonly #indents: number[] = []
  #keyAllowed = true
  /** The latest possible key at each depth of `[]` or `{}` nesting. Index 0 is for the text outside all brackets. */
  readonly #keys: SimpleKey[] = [{ possible: false, tokenNumber: 0, at: 0, line: 0, column: 0, required: false }]
  readonly #keysByToken = new Map<number, SimpleKey>()

  constructor(cursor: Cursor) {
    this.#cursor = cursor
  }

  /** Returns the next token without consuming it. Throws a {@link YAMLSyntaxError} for invalid input. */
  peek(): Token {
    for (;;) {
      if (this.#head < this.#tokens.length) {
        const key = this.#keysByToken.get(this.#taken)
        if (key === undefined || !this.#isStillPossible(key)) return this.#tokens[this.#head]!
      }
      this.#fetch()
    }
  }

  skip(): void {
    this.#taken++
    this.#head++
    if (this.#head === this.#tokens.length) {
      this.#tokens = []
      this.#head = 0
    }
  }

  #push(type: TokenType, value = ''): void {
    this.#tokens.push({ type, line: this.#cursor.line, value })
  }

  #fetch(): void {
    const cursor = this.#cursor
    this.#toNextToken()
    cursor.checkReadable()
    this.#unroll(cursor.column)
    const code = cursor.code()
    if (code === END) return this.#endStream()
    const char = cursor.text[cursor.at]!
    if (cursor.column === 0) {
      if (char === '%') return this.#directive()
      const isIndicator = (code === 0x2d || code === 0x2e) && cursor.code(1) === code && cursor.code(2) === code
      if (isIndicator && isBlankOrEnd(cursor.code(3))) return this.#documentIndicator(code)
    }
    const spaceFollows = isBlankOrEnd(cursor.code(1))
    const inFlow = this.#flowLevel > 0
    switch (char) {
      case '[':
      case '{':
        return this.#beginFlow(FLOW[char]!)
      case ']':
      case '}':
        return this.#endFlow(FLOW[char]!)
      case ',':
        return this.#indicator('flow entry', true)
      case '-':
        if (spaceFollows) return this.#blockEntry()
        return this.#plain()
      case '?':
        if (inFlow || spaceFollows) return this.#key()
        return this.#plain()
      case ':':
        if (inFlow || spaceFollows) return this.#value()
        return this.#plain()
      case '*':
      case '&':
        this.#savePossibleKey()
        this.#keyAllowed = false
        return this.#read(char === '*' ? 'alias' : 'anchor', () => ({ value: readAnchor(cursor) }))
      case '!':
        this.#savePossibleKey()
        this.#keyAllowed = false
        return this.#read('tag', () => ({ value: '', tag: readTag(cursor) }))
      case '|':
      case '>':
        if (inFlow) break
        this.#removePossibleKey()
        this.#keyAllowed = true
        return this.#read('scalar', () => ({ value: readBlock(cursor, this.#indent), plain: false }))
      case "'":
      case '"':
        this.#savePossibleKey()
        this.#keyAllowed = false
        return this.#read('scalar', () => ({ value: readQuoted(cursor), plain: false }))
      case '#':
      case '%':
      case '@':
      case '`':
      case '\t':
        break
      default:
        return this.#plain()
    }
    cursor.fail('found character that cannot start any token')
  }

  /** Calls `read` to scan the content at the cursor, and appends the result as a token of the given type. */
  #read(type: TokenType, read: () => Omit<Token, 'type' | 'line'>): void {
    const { line } = this.#cursor
    const token = { type, line, ...read() }
    this.#cursor.checkReadable()
    this.#tokens.push(token)
  }

  #plain(): void {
    this.#savePossibleKey()
    this.#keyAllowed = false
    const { line } = this.#cursor
    const { value, endsLine } = readPlain(this.#cursor, this.#flowLevel > 0, this.#indent + 1)
    this.#cursor.checkReadable()
    this.#tokens.push({ type: 'scalar', line, value, plain: true })
    if (endsLine) this.#keyAllowed = true
  }

  #toNextToken(): void {
    const cursor = this.#cursor
    for (;;) {
      const tabs = this.#flowLevel > 0 || !this.#keyAllowed
      while (cursor.code() === SPACE || (tabs && cursor.code() === TAB)) cursor.at++
      cursor.skipComment()
      if (!isBreak(cursor.code())) return
      cursor.readBreak()
      if (this.#flowLevel === 0) this.#keyAllowed = true
    }
  }

  /**
   * Whether `key` can still become a map key: its colon must be on the same line, within `MAX_KEY_LENGTH` characters.
   * Throws if a required key is past that limit.
   */
  #isStillPossible(key: SimpleKey): boolean {
    if (!key.possible) return false
    const cursor = this.#cursor
    const isNear =
      key.line === cursor.line &&
      (cursor.at - key.at <= MAX_KEY_LENGTH || countRunes(cursor.text, key.at, cursor.at) <= MAX_KEY_LENGTH)
    if (isNear) return true
    if (key.required) cursor.fail("could not find expected ':'")
    key.possible = false
    return false
  }

  #nextTokenNumber(): number {
    return this.#taken + this.#tokens.length - this.#head
  }

  #savePossibleKey(): void {
    if (!this.#keyAllowed) return
    const { at, line, column } = this.#cursor
    const required = this.#flowLevel === 0 && this.#indent === column
    this.#removePossibleKey()
    const key = { possible: true, tokenNumber: this.#nextTokenNumber(), at, line, column, required }
    this.#keys[this.#keys.length - 1] = key
    this.#keysByToken.set(key.tokenNumber, key)
  }

  #removePossibleKey(): void {
    const key = this.#keys.at(-1)!
    if (!key.possible) return
    if (key.required) this.#cursor.fail("could not find expected ':'")
    key.possible = false
    this.#keysByToken.delete(key.tokenNumber)
  }

  /** Starts a nested block collection if `column` is greater than the current indentation. */
  #roll(column: number, type: TokenType, line: number, tokenNumber?: number): void {
    if (this.#flowLevel > 0 || this.#indent >= column) return
    this.#indents.push(this.#indent)
    this.#indent = column
    if (this.#indents.length > MAX_DEPTH) this.#cursor.fail(`exceeded max depth of ${MAX_DEPTH}`)
    this.#insert({ type, line, value: '' }, tokenNumber)
  }

  #insert(token: Token, tokenNumber?: number): void {
    // A `key` token is normally inserted before the buffered tokens that make up the key. For a key such as `[]`, the
    // parser has already consumed those tokens, so append the `key` token instead, as go-yaml does.
    if (tokenNumber === undefined || tokenNumber < this.#taken) this.#tokens.push(token)
    else this.#tokens.splice(this.#head + tokenNumber - this.#taken, 0, token)
  }

  #unroll(column: number): void {
    if (this.#flowLevel > 0) return
    while (this.#indent > column) {
      this.#push('block end')
      this.#indent = this.#indents.pop()!
    }
  }

  #endStream(): void {
    this.#cursor.endLine()
    this.#unroll(-1)
    this.#removePossibleKey()
    this.#keyAllowed = false
    this.#push('stream end')
  }

  #directive(): void {
    this.#unroll(-1)
    this.#removePossibleKey()
    this.#keyAllowed = false
    this.#read('directive', () => ({ value: '', directive: readDirective(this.#cursor) }))
  }

  #documentIndicator(code: number): void {
    this.#unroll(-1)
    this.#removePossibleKey()
    this.#keyAllowed = false
    this.#push(code === 0x2d ? 'document start' : 'document end')
    this.#cursor.at += 3
  }

  #indicator(type: TokenType, keyAllowed: boolean): void {
    this.#removePossibleKey()
    this.#keyAllowed = keyAllowed
    this.#push(type)
    this.#cursor.at++
  }

  #beginFlow(type: TokenType): void {
    this.#savePossibleKey()
    const { at, line, column } = this.#cursor
    this.#keys.push({ possible: false, tokenNumber: this.#nextTokenNumber(), at, line, column, required: false })
    if (++this.#flowLevel > MAX_DEPTH) this.#cursor.fail(`exceeded max depth of ${MAX_DEPTH}`)
    this.#keyAllowed = true
    this.#push(type)
    this.#cursor.at++
  }

  #endFlow(type: TokenType): void {
    this.#removePossibleKey()
    if (this.#flowLevel > 0) {
      this.#flowLevel--
      this.#keysByToken.delete(this.#keys.pop()!.tokenNumber)
    }
    this.#keyAllowed = false
    this.#push(type)
    this.#cursor.at++
  }

  #blockEntry(): void {
    if (this.#flowLevel === 0) {
      if (!this.#keyAllowed) this.#cursor.fail('block sequence entries are not allowed in this context')
      this.#roll(this.#cursor.column, 'block sequence start', this.#cursor.line)
    }
    this.#indicator('block entry', true)
  }

  #key(): void {
    if (this.#flowLevel === 0) {
      if (!this.#keyAllowed) this.#cursor.fail('mapping keys are not allowed in this context')
      this.#roll(this.#cursor.column, 'block mapping start', this.#cursor.line)
    }
    this.#indicator('key', this.#flowLevel === 0)
  }

  #value(): void {
    const key = this.#keys.at(-1)!
    if (this.#isStillPossible(key)) {
      this.#insert({ type: 'key', line: key.line, value: '' }, key.tokenNumber)
      this.#roll(key.column, 'block mapping start', key.line, key.tokenNumber)
      key.possible = false
      this.#keysByToken.delete(key.tokenNumber)
      this.#keyAllowed = false
    } else {
      if (this.#flowLevel === 0) {
        if (!this.#keyAllowed) this.#cursor.fail('mapping values are not allowed in this context')
        this.#roll(this.#cursor.column, 'block mapping start', this.#cursor.line)
      }
      this.#keyAllowed = this.#flowLevel === 0
    }
    this.#push('value')
    this.#cursor.at++
  }
}

/** Counts code points, like Go's runes. */
function countRunes(text: string, start: number, end: number): number {
  let count = 0
  for (let at = start; at < end; at++) if ((text.charCodeAt(at) & 0xfc00) !== 0xdc00) count++
  return count
}
