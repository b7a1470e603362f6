import fc from 'fast-check'
import { expect, it } from 'vitest'
import { Utf8Decoder } from './utf8.ts'

const encode = (text: string): number[] => [...new TextEncoder().encode(text)]
/** Characters of each length, a byte order mark, and invalid bytes. */
const part = fc.constantFrom(...['a', 'é', '€', '😀', '\ufeff'].map(encode), [0xff], [0xe2, 0x82])

it('decodes like one call of TextDecoder, wherever the chunks end', () => {
  fc.assert(
    fc.property(fc.array(part), fc.array(fc.nat(5)), (parts, sizes) => {
      const bytes = Uint8Array.from(parts.flat())
      const decoder = new Utf8Decoder()
      let [text, offset] = ['', 0]
      for (const size of [...sizes, bytes.length]) text += decoder.write(bytes.subarray(offset, (offset += size)))
      expect(text + decoder.end()).toBe(new TextDecoder().decode(bytes))
    }),
  )
})
