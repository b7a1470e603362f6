/**
 * Thrown if the input is invalid YAML or cannot be converted to JSON. The message has go-yaml's format:
 * `yaml: line 3: …`.
 */
export class YAMLSyntaxError extends Error {
  override readonly name: string = 'YAMLSyntaxError'
}

/** @param line the line number to show in the message, or 0 to show none */
export function newYAMLError(problem: string, line = 0): YAMLSyntaxError {
  return new YAMLSyntaxError(`yaml: ${line === 0 ? '' : `line ${line}: `}${problem}`)
}

/** Character codes that the scanner tests for. {@link END} is the code that it sees at the end of the input. */
export const END = 0
export const TAB = 0x09
export const LINE_FEED = 0x0a
export const CARRIAGE_RETURN = 0x0d
export const SPACE = 0x20

export function isBreak(code: number): boolean {
  if (code > CARRIAGE_RETURN && code < 0x85) return false
  return code === LINE_FEED || code === CARRIAGE_RETURN || code === 0x85 || code === 0x2028 || code === 0x2029
}

export function isBlank(code: number): boolean {
  return code === SPACE || code === TAB
}

export function isBlankOrEnd(code: number): boolean {
  return code === SPACE || code === TAB || code === END || isBreak(code)
}

export function isDigit(code: number): boolean {
  return code >= 0x30 && code <= 0x39
}

/** Whether a character is a letter, a digit, `-` or `_`, which are valid in the names of anchors and tags. */
export function isWord(code: number): boolean {
  return (
    (code >= 0x61 && code <= 0x7a) || (code >= 0x41 && code <= 0x5a) || isDigit(code) || code === 0x2d || code === 0x5f
  )
}

/** The scanner's position in the input. */
export class Cursor {
  readonly text: string
  at = 0
  /** The zero-based line number. */
  line = 0
  #lineStart = 0
  /**
   * A deferred error for invalid UTF-8 or a forbidden character. It is thrown, with the message `problem`, when the
   * cursor reaches the index `at`.
   */
  readonly #unreadable: { readonly at: number; readonly problem: string } | undefined

  constructor(text: string, unreadable?: { readonly at: number; readonly problem: string }) {
    // Pad with NULs, so that looking ahead past the end returns END.
    this.text = `${text}\0\0\0\0`
    this.#unreadable = unreadable
  }

  get column(): number {
    return this.at - this.#lineStart
  }

  /** Returns the code of the character `offset` positions ahead. */
  code(offset = 0): number {
    return this.text.charCodeAt(this.at + offset)
  }

  /**
   * Throws the deferred error for invalid UTF-8 or a forbidden character, once the cursor has reached that error's
   * index.
   */
  checkReadable(): void {
    if (this.#unreadable !== undefined && this.at >= this.#unreadable.at) {
      throw newYAMLError(this.#unreadable.problem)
    }
  }

  /** Throws a scanner error at the current line. */
  fail(problem: string): never {
    this.checkReadable()
    throw newYAMLError(problem, this.line === 0 ? 0 : this.line + 1)
  }

  /** Consumes a line break and returns it as `\n`. U+2028 and U+2029 are returned unchanged. */
  readBreak(): string {
    const code = this.code()
    this.at += code === CARRIAGE_RETURN && this.code(1) === LINE_FEED ? 2 : 1
    this.line++
    this.#lineStart = this.at
    return code === 0x2028 || code === 0x2029 ? String.fromCharCode(code) : '\n'
  }

  skipBlanks(): void {
    while (isBlank(this.code())) this.at++
  }

  /** Skips blanks, a comment and the line break. Throws if the line contains anything else. */
  skipRestOfLine(): void {
    this.skipBlanks()
    this.skipComment()
    const code = this.code()
    if (isBreak(code)) this.readBreak()
    else if (code !== END) this.fail('did not find expected comment or line break')
  }

  skipComment(): void {
    if (this.code() !== 0x23) return
    while (this.code() !== END && !isBreak(this.code())) this.at++
  }

  /** Called at the end of the input. If the last line has no line break, this advances the line number as if it had one. */
  endLine(): void {
    if (this.column === 0) return
    this.line++
    this.#lineStart = this.at
  }
}
