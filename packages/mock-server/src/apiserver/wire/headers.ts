import { headerValue } from './header-text.ts'

/** Headers of an answer; a list for one that is sent several times. */
export type ResponseHeaders = Record<string, string | readonly string[]>

/** Headers of every answer that a handler gives, whatever it is; each has an id of its own. */
export const BASE_HEADERS: ResponseHeaders = {
  'audit-id': '',
  'cache-control': 'no-cache, private',
}

/** Most characters of all warnings together, and how many a text keeps when that is too little (`pkg/endpoints/filters/warning.go`). */
const TRUNCATE_AT_TOTAL = 4 * 1024
const TRUNCATE_ITEM = 256

const NONE: readonly string[] = []

const runes = (text: string): number => Array.from(text).length

/**
 * Collects what `Warning` headers tell the user. Each text is told once; when they become too long
 * together each is cut to 256 characters, and those that come later are left out.
 */
export class WarningRecorder {
  readonly #texts = new Set<string>()

  get isEmpty(): boolean {
    return this.#texts.size === 0
  }

  add(text: string): void {
    // However short they are: with so many there is no room for another one.
    if (this.#texts.size > TRUNCATE_AT_TOTAL) return
    // A header cannot carry control characters; such a warning is dropped, as Go's header writer does.
    // oxlint-disable-next-line no-control-regex
    if (text !== '' && !/[\x00-\x1f\x7f]/.test(text)) this.#texts.add(text)
  }

  /** Values for `warning` headers: `299 - "text"`, in bytes. */
  headers(): readonly string[] {
    if (this.#texts.size === 0) return NONE
    let texts = [...this.#texts]
    if (texts.reduce((sum, text) => sum + runes(text), 0) > TRUNCATE_AT_TOTAL) {
      let written = 0
      texts = texts
        .map((text) => Array.from(text).slice(0, TRUNCATE_ITEM).join(''))
        .filter((text) => {
          if (written >= TRUNCATE_AT_TOTAL) return false
          written += runes(text)
          return true
        })
    }
    return texts.map((text) => headerValue(`299 - "${text.replace(/[\\"]/g, '\\$&')}"`))
  }
}
