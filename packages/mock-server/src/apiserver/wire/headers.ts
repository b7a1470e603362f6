import { headerValue } from './header-text.ts'

/** Response headers. A header that is sent several times has a list of values. */
export type ResponseHeaders = Record<string, string | readonly string[]>

/** The default headers of every API response. `audit-id` is a placeholder that is replaced for each request. */
export const BASE_HEADERS: ResponseHeaders = {
  'audit-id': '',
  'cache-control': 'no-cache, private',
}

/** If the warnings exceed 4,096 characters in total, each is truncated to 256 (`pkg/endpoints/filters/warning.go`). */
const TRUNCATE_AT_TOTAL = 4 * 1024
const TRUNCATE_ITEM = 256

const NONE: readonly string[] = []

const runes = (text: string): number => Array.from(text).length

/**
 * Collects the messages for `Warning` headers, without duplicates. If their total length exceeds the limit, each is
 * truncated to 256 characters, and any that still do not fit are dropped.
 */
export class WarningRecorder {
  readonly #texts = new Set<string>()

  get isEmpty(): boolean {
    return this.#texts.size === 0
  }

  add(text: string): void {
    // Stop collecting once there are more warnings than the total limit has characters, because no further one can fit.
    if (this.#texts.size > TRUNCATE_AT_TOTAL) return
    // Like Go, drop empty warnings and those with control characters. A header cannot carry control characters.
    // oxlint-disable-next-line no-control-regex
    if (text !== '' && !/[\x00-\x1f\x7f]/.test(text)) this.#texts.add(text)
  }

  /** Returns the `Warning` header values, in the form `299 - "text"` and encoded as UTF-8. */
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
