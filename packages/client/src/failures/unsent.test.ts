import { expect, it } from 'vitest'
import { wasUnsent } from './unsent.ts'

it.each([
  [{ syscall: 'connect' }, true],
  [{ syscall: 'getaddrinfo' }, true],
  [{ syscall: 'read', code: 'ECONNRESET' }, false],
  [{ code: 'ECONNREFUSED' }, true],
  [{ code: 'CERT_HAS_EXPIRED' }, true],
  [{ code: 'UND_ERR_SOCKET' }, false],
  [{ errors: [{ syscall: 'connect' }, { syscall: 'write' }] }, false],
])('wasUnsent of an error caused by %j is %s', (cause, expected) => {
  expect(wasUnsent(new TypeError('fetch failed', { cause }))).toBe(expected)
})
