/** An error at a position in the source. */
export interface SourceError {
  readonly message: string
  /** The UTF-16 offset, or `undefined` if the error has no position. */
  readonly offset: number | undefined
}

/** The source text of an expression, the errors found in the text, and the offset of each subexpression. */
export class Source {
  readonly text: string
  readonly errors: SourceError[] = []
  readonly offsets: Map<number, number> = new Map()
  readonly #lineStarts: number[] = [0]

  constructor(text: string) {
    this.text = text
    for (let i = 0; i < text.length; i++) if (text[i] === '\n') this.#lineStarts.push(i + 1)
  }

  report(offset: number | undefined, message: string): void {
    if (this.errors.length < 100) this.errors.push({ message, offset })
  }

  reportAt(id: number, message: string): void {
    this.report(this.offsets.get(id), message)
  }

  /** Formats all errors in source order (`cel-go: common.Errors.ToDisplayString`). */
  display(): string {
    const placed = this.errors.map((error) => ({ error, ...this.#place(error.offset) }))
    placed.sort((a, b) => a.line - b.line || a.column - b.column)
    return placed.map(({ error, line, column }) => this.#displayOne(error.message, line, column)).join('\n')
  }

  /**
   * Converts an offset to a 1-based line and a 0-based column, counted in UTF-16 code units. If the offset is
   * `undefined`, both are -1. If the source is empty, the column is -1.
   */
  #place(offset: number | undefined): { readonly line: number; readonly column: number } {
    if (offset === undefined) return { line: -1, column: -1 }
    if (this.text === '') return { line: 1, column: -1 }
    let line = 0
    while (line + 1 < this.#lineStarts.length && this.#lineStarts[line + 1]! <= offset) line++
    return { line: line + 1, column: this.text.slice(this.#lineStarts[line], offset).length }
  }

  #displayOne(message: string, line: number, column: number): string {
    let result = `ERROR: <input>:${line}:${column + 1}: ${message}`
    if (column < 0) return result
    const start = this.#lineStarts[line - 1]!
    const end = this.#lineStarts[line]
    const snippet = (end === undefined ? this.text.slice(start) : this.text.slice(start, end - 1)).replaceAll('\t', ' ')
    if (snippet.length > 16384) return result
    const chars = [...snippet]
    const wide = (ch: string | undefined): boolean => ch !== undefined && ch.codePointAt(0)! > 0x7f
    let indicator = ''
    for (let i = 0; i < column && i < chars.length; i++) indicator += wide(chars[i]) ? '\uff0e' : '.'
    indicator += wide(chars[column]) ? '\uff3e' : '^'
    result += `\n | ${snippet}\n | ${indicator}`
    return result
  }
}
