/*
 * Go and etcd order strings by their UTF-8 bytes, and these helpers reproduce that order. JavaScript's `<` compares
 * UTF-16 code units instead. The two orders differ only when a character above U+FFFF is compared with one from U+E000
 * to U+FFFF.
 */

/** Compares strings by their UTF-8 bytes. */
export function compareUtf8(a: string, b: string): -1 | 0 | 1 {
  if (a === b) return 0
  if (wide.test(a) && wide.test(b)) return orderKey(a) < orderKey(b) ? -1 : 1
  return a < b ? -1 : 1
}

/** Sorts strings by their UTF-8 bytes. For long lists, this is faster than sorting with {@link compareUtf8}. */
export function sortedUtf8(texts: readonly string[]): readonly string[] {
  if (texts.length < 2) return texts
  if (!texts.some((text) => wide.test(text))) return texts.toSorted()
  const keyed = texts.map((text) => ({ text, key: orderKey(text) }))
  return keyed.sort((a, b) => (a.key < b.key ? -1 : a.key > b.key ? 1 : 0)).map(({ text }) => text)
}

const wide = /[\ud800-\uffff]/

/**
 * Returns a sort key for a string. Comparing two sort keys with `<` gives the UTF-8 byte order of the original strings.
 * Use it when the same string is compared repeatedly. A string with no character above U+D7FF is its own sort key.
 */
export function orderKey(key: string): string {
  if (!wide.test(key)) return key
  let out = ''
  for (let i = 0; i < key.length; i++) {
    const unit = key.charCodeAt(i)
    // Shift the code units so that surrogates sort after the range U+E000 to U+FFFF, as they do in UTF-8.
    out += String.fromCharCode(unit < 0xd800 ? unit : unit < 0xe000 ? unit + 0x2000 : unit - 0x800)
  }
  return out
}
