// Compares a followed log with the node's copy, because a stream that the node has cut also ends normally.
import { splitNodeError } from './node-error.ts'

const COMPARED_LENGTH = 4096

/**
 * With `ambiguous`, the copy ends like the log, but also has those lines earlier. With `unrelated`, the log has been rotated,
 * or the copy is from another run.
 */
export type Comparison = 'complete' | 'cut' | 'ambiguous' | 'unrelated' | 'removed'

/** The size and the end of a log. */
export class LogSummary {
  lines = 0
  length = 0
  /** The message that the kubelet appended. The other members do not include it. */
  nodeError: string | undefined
  #end = ''

  /** @param line includes its newline, if it has one */
  add(line: string): void {
    const { output, nodeError } = splitNodeError(line)
    this.nodeError = nodeError
    this.lines++
    this.length += output.length
    this.#end += output
    if (this.#end.length > 2 * COMPARED_LENGTH) this.#end = this.#end.slice(-COMPARED_LENGTH)
  }

  /** @param isFromStart whether this log began where `batches` begin, and not at a tail */
  async compare(batches: AsyncIterable<string[]>, isFromStart: boolean): Promise<Comparison> {
    // A cut can split a character, and a tail that begins within a long line gives that part a timestamp of its own.
    const end = this.#end.slice(-COMPARED_LENGTH).replace(/^(\d{4}-\S+ )?\ufffd*/, '')
    const unsplit = end.replace(/\ufffd$/, '')
    const copy = new LogSummary()
    let continues = false
    for await (const lines of batches) {
      const text = copy.#end + lines.join('')
      continues ||= text !== '' && text.slice(0, -1).includes(unsplit)
      for (const line of lines) copy.add(line)
    }
    if (copy.nodeError || (copy.length === 0 && this.length > 0)) return 'removed'
    // After a rotation, the copy is shorter.
    if (!copy.#end.endsWith(end) && !this.#end.endsWith(copy.#end)) return continues ? 'cut' : 'unrelated'
    if (!continues || copy.length <= this.length) return 'complete'
    return isFromStart ? 'cut' : 'ambiguous'
  }
}
