/*
 * Go and etcd order texts by the bytes of their UTF-8 form; that differs from JavaScript's `<` where a character
 * beyond U+FFFF meets one from U+E000 on.
 */

/** Compares strings by their UTF-8 bytes. */
export function compareUtf8(a: string, b: string): -1 | 0 | 1 {
  if (a === b) return 0
  if (wide.test(a) && wide.test(b)) return orderKey(a) < orderKey(b) ? -1 : 1
  return a < b ? -1 : 1
}

/** Sorts texts by their UTF-8 bytes: for many of them sooner than with {@link compareUtf8}. */
export function sortedUtf8(texts: readonly string[]): readonly string[] {
  if (texts.length < 2) return texts
  if (!texts.some((text) => wide.test(text))) return texts.toSorted()
  const keyed = texts.map((text) => ({ text, key: orderKey(text) }))
  return keyed.sort((a, b) => (a.key < b.key ? -1 : a.key > b.key ? 1 : 0)).map(({ text }) => text)
}

const wide = /[\ud800-\uffff]/

/**
 * A form of the key that `<` and `>` order by UTF-8 bytes: for nearly every key, the key itself. For sorted
 * structures that compare a lot.
 */
export function orderKey(key: string): string {
  if (!wide.test(key)) return key
  let out = ''
  for (let i = 0; i < key.length; i++) {
    const unit = key.charCodeAt(i)
    // Surrogates change places with what is above them.
    out += String.fromCharCode(unit < 0xd800 ? unit : unit < 0xe000 ? unit + 0x2000 : unit - 0x800)
  }
  return out
}
