import { escapeWhitespace, tokenize, tokenTypes, type Token, type TokenType } from './lexer.ts'
import type { Source } from './source.ts'

/** A set of expected token types. */
export type Types = ReadonlySet<TokenType>

export const relationOperators: Types = new Set<TokenType>(['==', '!=', '<', '<=', '>', '>=', 'in'])

/** The tokens that may follow any operand. */
const afterOperand: Types = new Set<TokenType>([
  ...relationOperators,
  '&&',
  '||',
  '.',
  '[',
  '-',
  '+',
  '*',
  '/',
  '%',
  '?',
])

/**
 * Thrown for a syntax error that inserting or deleting one token cannot repair. An enclosing grammar rule catches it,
 * calls {@link TokenStream.recover}, and continues.
 */
export class SyntaxFailure extends Error {}

/**
 * A token stream that recovers from syntax errors like cel-go's ANTLR parser (`antlr4: DefaultErrorStrategy`). The
 * stream first tries to delete one extraneous token or insert one missing token. If neither helps, it skips to a token
 * at which parsing can continue.
 */
export class TokenStream {
  readonly #source: Source
  readonly #tokens: Token[]
  /**
   * The tokens that the enclosing grammar rules still expect, such as a closing bracket. When error recovery skips
   * input, it never skips past one of these tokens.
   */
  readonly #awaited: TokenType[] = ['<EOF>']
  #at = 0
  #recovering = false

  constructor(source: Source) {
    this.#source = source
    this.#tokens = tokenize(source)
  }

  /** The current token, which has not been consumed yet. */
  get token(): Token {
    return this.#tokens[this.#at]!
  }

  /** Returns the token `count` positions ahead, or the EOF token if that is past the end. */
  ahead(count: number): Token {
    return this.#tokens[this.#at + count] ?? this.#tokens.at(-1)!
  }

  /** Returns the type of the token `count` positions ahead. */
  peek(count: number): TokenType {
    return this.ahead(count).type
  }

  /**
   * Advances by `count` tokens. Unlike {@link consume}, this does not end error recovery, so new errors stay
   * suppressed.
   */
  skip(count: number): void {
    this.#at = Math.min(this.#at + count, this.#tokens.length - 1)
  }

  /** Undoes the last {@link consume}. */
  putBack(): void {
    this.#at--
  }

  /** Returns the current token and advances. This also ends error recovery, so the next syntax error is reported. */
  consume(): Token {
    const token = this.token
    if (token.type !== '<EOF>') this.#at++
    this.#recovering = false
    return token
  }

  /** Reports a syntax error, unless the parser is still recovering from the previous one. */
  report(message: string, offset: number = this.token.offset): void {
    if (!this.#recovering) this.#source.report(offset, `Syntax error: ${message}`)
    this.#recovering = true
  }

  /**
   * Consumes a token of the given type. If the current token has another type, this reports an error and tries to
   * recover by deleting or inserting one token. Throws a {@link SyntaxFailure} if neither helps.
   */
  match(type: TokenType): Token {
    if (this.token.type === type) return this.consume()
    const expecting = formatTokenTypes([type])
    if (this.peek(1) === type && this.token.type !== '<EOF>') {
      this.report(`extraneous input ${this.quoted()} expecting ${expecting}`)
      this.#at++
      return this.consume()
    }
    if (type !== '<EOF>' && type !== ':' && this.#mayFollow(this.token.type)) {
      this.report(`missing ${expecting} at ${this.quoted()}`)
      return { type, text: '', offset: this.token.offset }
    }
    this.report(`mismatched input ${this.quoted()} expecting ${expecting}`)
    throw new SyntaxFailure()
  }

  /** Whether a token can follow an operand or a closing bracket at this point. */
  #mayFollow(type: TokenType): boolean {
    return afterOperand.has(type) || this.#awaited.includes(type)
  }

  /**
   * Checks that the current token has one of `types`. If only the next token does, this reports the current token as
   * extraneous and skips it. If neither does, this throws a {@link SyntaxFailure}.
   */
  sync(types: Types): void {
    if (types.has(this.token.type)) return
    const expecting = formatTokenTypes([...types])
    if (this.token.type !== '<EOF>' && types.has(this.peek(1))) {
      this.report(`extraneous input ${this.quoted()} expecting ${expecting}`)
      this.#at++
      return
    }
    this.report(`mismatched input ${this.quoted()} expecting ${expecting}`)
    throw new SyntaxFailure()
  }

  /** The current token, quoted for an error message. */
  quoted(): string {
    return `'${escapeWhitespace(this.token.text)}'`
  }

  /** Skips to a token that may follow an operand, or that an enclosing rule expects. */
  recover(): void {
    while (this.token.type !== '<EOF>' && !this.#mayFollow(this.token.type)) this.#at++
  }

  /** Runs a grammar rule. While the rule runs, error recovery also stops skipping input at the `awaited` tokens. */
  within<T>(awaited: readonly TokenType[], rule: () => T): T {
    this.#awaited.push(...awaited)
    try {
      return rule()
    } finally {
      this.#awaited.length -= awaited.length
    }
  }
}

/** Formats the expected token types for an error message, in ANTLR's format: `{'(', IDENTIFIER}`. */
export function formatTokenTypes(types: readonly TokenType[]): string {
  const print = (type: TokenType): string => (type === '<EOF>' || /^[A-Z]/.test(type) ? type : `'${type}'`)
  if (types.length === 1) return print(types[0]!)
  const sorted = [...types].sort((a, b) => tokenTypes.indexOf(a as never) - tokenTypes.indexOf(b as never))
  return `{${sorted.map(print).join(', ')}}`
}
