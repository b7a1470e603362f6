// In the manual, the comment after a `console.log(…)` is its output. A colon may follow, with an explanation.
import { format } from 'node:util'

const COMMENTED_LOG = /console\.log\((.*\)) \/\/ (.*)$/

/** Records the output of a sample's `console.log` calls, and compares it with their trailing comments. */
export class SampleOutput {
  /** The sample, with each commented `console.log(…)` replaced by `${recorder}(line, …)`. */
  readonly code: string
  readonly #calls = new Map<number, { readonly comment: string; readonly printed: string[] }>()

  constructor(code: string, firstLine: number, recorder: string) {
    const lines = code.split('\n').map((text, index) =>
      text.replace(COMMENTED_LOG, (_, args: string, comment: string) => {
        this.#calls.set(firstLine + index, { comment, printed: [] })
        return `${recorder}(${firstLine + index}, ${args}`
      }),
    )
    this.code = lines.join('\n')
  }

  record(line: number, ...args: readonly unknown[]): void {
    // Collapse whitespace, because the output is compared with a one-line comment.
    this.#calls.get(line)!.printed.push(
      format(...args)
        .replaceAll(/\s+/g, ' ')
        .trim(),
    )
  }

  /** Describes each comment that differs from its output. The outputs of repeated calls are joined with commas. */
  mismatches(): string[] {
    return [...this.#calls].flatMap(([line, { comment, printed }]) => {
      if (printed.length === 0) return `Line ${line} never ran, but its comment is: ${comment}`
      const output = printed.join(', ')
      const matches = comment === output || comment.startsWith(`${output}: `)
      return matches ? [] : `Line ${line} printed ${JSON.stringify(output)}, but its comment is: ${comment}`
    })
  }
}
