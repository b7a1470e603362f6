import { describe, expect, it } from 'vitest'
import { jsonLines, textOf } from './json-lines.ts'
import { collect } from '../../../../test/support/collect.ts'

async function* chunks(...parts: (string | Uint8Array)[]): AsyncGenerator<string | Uint8Array> {
  for (const part of parts) yield await Promise.resolve(part)
}

describe('jsonLines', () => {
  it('puts values together that chunks cut apart, even within a character', async () => {
    const bytes = new TextEncoder().encode('{"a":"é"}\n{"b":2}\n{"c":')
    for (let cut = 1; cut < bytes.length; cut++) {
      const batches = await collect(jsonLines(chunks(bytes.slice(0, cut), bytes.slice(cut))))
      expect(batches.flat()).toEqual([{ a: 'é' }, { b: 2 }])
    }
  })

  it('gives the lines of a chunk together, and none for blank ones', async () => {
    expect(await collect(jsonLines(chunks('1\n2\n', '\n', '3\n')))).toEqual([[1, 2], [3]])
  })

  it('reads web streams that cannot be iterated', async () => {
    const stream = new Response('1\n2\n').body!
    Object.defineProperty(stream, Symbol.asyncIterator, { value: undefined })
    expect((await collect(jsonLines(stream))).flat()).toEqual([1, 2])
  })

  it('rejects what is not JSON', async () => {
    await expect(collect(jsonLines(chunks('<html>\n')))).rejects.toThrow(SyntaxError)
  })
})

describe('textOf', () => {
  it('reads everything', async () => {
    expect(await textOf(chunks('a', new TextEncoder().encode('é')))).toBe('aé')
  })

  it.each([3, 40_000])('joins %i split characters from a source that reuses its buffer', async (count) => {
    const text = '€'.repeat(count)
    const bytes = new TextEncoder().encode(text)
    async function* reusing(): AsyncGenerator<Uint8Array> {
      const buffer = new Uint8Array(count + 1)
      for (let start = 0; start < bytes.length; start += buffer.length) {
        const part = bytes.subarray(start, start + buffer.length)
        buffer.set(part)
        yield buffer.subarray(0, part.length)
      }
    }
    expect(await textOf(reusing())).toBe(text)
  })
})

it('accepts a complete last value without a newline', async () => {
  expect((await collect(jsonLines(chunks('{}\n{"a":1}')))).flat()).toEqual([{}, { a: 1 }])
})

it('rejects endless lines and bodies', async () => {
  const mebibytes = (count: number) => chunks(...Array<string>(count).fill('x'.repeat(2 ** 20)))
  await expect(collect(jsonLines(mebibytes(65)))).rejects.toThrow('limit of 64 MiB')
  await expect(textOf(mebibytes(501))).rejects.toThrow('limit of 500 MiB')
})
