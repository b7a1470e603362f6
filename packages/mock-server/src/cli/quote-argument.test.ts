import { execFileSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { quoteArgument } from './quote-argument.ts'

test.each([
  ['linux', '/home/zoë/.kube/mock-1_a'],
  ['linux', 'http://127.0.0.1:8001'],
  ['win32', String.raw`C:\Users\ZOË~1\.kube\mock-1_a`],
  ['win32', 'http://127.0.0.1:8001'],
] as const)('on %s, %s needs no quotes', (platform, text) => {
  expect(quoteArgument(text, platform)).toBe(text)
})

test.each([String.raw`C:\My Files\a`, String.raw`C:\a&b`, String.raw`C:\o'hara`, String.raw`C:\a,b`, 'v1: 2 stale'])(
  'on Windows, %s gets double quotes',
  (text) => {
    expect(quoteArgument(text, 'win32')).toBe(`"${text}"`)
  },
)

test.skipIf(process.platform === 'win32').each(['/a b', "/o'hara", '/$HOME', '/`a`', '/a\\b', '/*', '/"a";b', ''])(
  'sh reads %j back as one argument',
  (text) => {
    expect(String(execFileSync('sh', ['-c', `printf '<%s>' ${quoteArgument(text)}`]))).toBe(`<${text}>`)
  },
)
