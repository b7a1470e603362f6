// Detects a truncated log by downloading it again. A log stream ends without an error even if the node cuts it short.
import { splitNodeError } from './node-error.ts'

const COMPARED_LENGTH = 4096

/**
 * The result of comparing the received log with a second download from the node.
 * - `ambiguous`: both end with the same lines, but those lines also occur earlier in the download.
 * - `unrelated`: the log has been rotated, or the download is from another run of the container.
 */
export type Comparison = 'complete' | 'cut' | 'ambiguous' | 'unrelated' | 'removed'

/** Records a log's size and its last few thousand characters. */
export class LogSummary {
  lines = 0
  length = 0
  /** The error that the kubelet appended to the log. It does not count toward `length` or the compared text. */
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

  /**
   * Compares the received log with `batches`, a second download.
   * @param isFromStart whether both begin at the same line, which they may not with `tailLines`
   */
  async compare(batches: AsyncIterable<string[]>, isFromStart: boolean): Promise<Comparison> {
    // Remove text that may differ between the two downloads. The node adds a leading timestamp if `tailLines` starts
    // inside a long line. A split UTF-8 character leaves U+FFFD at either end.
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
    // Either log may be a suffix of the other, because the node's copy is shorter after a rotation.
    if (!copy.#end.endsWith(end) && !this.#end.endsWith(copy.#end)) return continues ? 'cut' : 'unrelated'
    if (!continues || copy.length <= this.length) return 'complete'
    return isFromStart ? 'cut' : 'ambiguous'
  }
}
