/** The input is invalid YAML or cannot be converted to JSON. The message matches Go's: `yaml: line 3: …`. */
export class YAMLSyntaxError extends Error {
  override readonly name: string = 'YAMLSyntaxError'
}

/** @param line as the library tells it; 0 is not told */
export function newYAMLError(problem: string, line = 0): YAMLSyntaxError {
  return new YAMLSyntaxError(`yaml: ${line === 0 ? '' : `line ${line}: `}${problem}`)
}

/** Character codes that have a meaning; the end of the text is {@link END}. */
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

/** Letters, digits, `-` and `_`: what names of anchors and tags are made of. */
export function isWord(code: number): boolean {
  return (
    (code >= 0x61 && code <= 0x7a) || (code >= 0x41 && code <= 0x5a) || isDigit(code) || code === 0x2d || code === 0x5f
  )
}

/** A place in a text that is read from front to back. */
export class Cursor {
  readonly text: string
  at = 0
  /** Counted from zero. */
  line = 0
  #lineStart = 0
  /** Where the reader stops, and why: what comes from there on cannot be read. */
  readonly #unreadable: { readonly at: number; readonly problem: string } | undefined

  constructor(text: string, unreadable?: { readonly at: number; readonly problem: string }) {
    // What is asked for behind the end is none of the characters that mean something.
    this.text = `${text}\0\0\0\0`
    this.#unreadable = unreadable
  }

  get column(): number {
    return this.at - this.#lineStart
  }

  /** The code of a character, `offset` places on. */
  code(offset = 0): number {
    return this.text.charCodeAt(this.at + offset)
  }

  /** Throws when the cursor has come to what cannot be read. */
  checkReadable(): void {
    if (this.#unreadable !== undefined && this.at >= this.#unreadable.at) {
      throw newYAMLError(this.#unreadable.problem)
    }
  }

  /** What the scanner has against the character it is at. */
  fail(problem: string): never {
    this.checkReadable()
    throw newYAMLError(problem, this.line === 0 ? 0 : this.line + 1)
  }

  /** Goes over a line break; what it means in a text. */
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

  /** Goes to the end of a line whose rest says nothing; fails when it says something. */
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

  /** Ends a document that the text breaks off in the middle of a line. */
  endLine(): void {
    if (this.column === 0) return
    this.line++
    this.#lineStart = this.at
  }
}
