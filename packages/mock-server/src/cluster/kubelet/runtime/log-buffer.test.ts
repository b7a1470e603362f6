import { expect, it } from 'vitest'
import type { LogOptions } from '../../../apiserver/node-runtime.ts'
import { toBytes, toText } from './bytes.ts'
import { LogBuffer } from './log-buffer.ts'

async function read(log: LogBuffer, options: Partial<LogOptions>) {
  let text = ''
  for await (const chunk of log.read({ signal: new AbortController().signal, ...options } as LogOptions))
    text += toText(chunk)
  return text
}

it.each([
  [{}, 'a\nbc\nd'],
  [{ tailLines: 2 }, 'bc\nd'],
  [{ tailLines: 0 }, ''],
  [{ since: 2000 }, 'd'],
  [{ limitBytes: 3, follow: true }, 'a\nb'],
  [{ tailLines: 2, timestamps: true }, '1970-01-01T00:00:00.000000000Z bc\n1970-01-01T00:00:02.000000000Z d'],
])('returns the part of the log that the options %j select', async (options, expected) => {
  const log = new LogBuffer()
  for (const [second, text] of ['a\nb', 'c\n', 'd'].entries()) log.append(toBytes(text), second * 1000)
  expect(await read(log, options)).toBe(expected)
})

it('follows until the container exits or the client disconnects', async () => {
  const log = new LogBuffer()
  const client = new AbortController()
  const [whole, aborted] = [read(log, { follow: true }), read(log, { follow: true, signal: client.signal })]
  client.abort()
  expect(await aborted).toBe('')
  log.append(toBytes('last\n'), 0)
  log.close()
  expect(await whole).toBe('last\n')
})

it('drops the oldest output beyond 50,000 lines or 10 MiB', () => {
  const log = new LogBuffer()
  log.append(toBytes(`old\n${'x\n'.repeat(50_000)}`), 0)
  expect(log.tail(Infinity).length).toBe(100_000)
  log.append(new Uint8Array(11 * 2 ** 20), 0)
  expect(log.tail(Infinity).length).toBe(10 * 2 ** 20)
})
