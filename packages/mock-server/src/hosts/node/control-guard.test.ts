import { describe, expect, it } from 'vitest'
import { isControlAllowed } from './control-guard.ts'

describe('control over HTTP', () => {
  it.each([
    ['a local program', '127.0.0.1', { host: '127.0.0.1:8001' }, true],
    ['a local program over IPv6', '::1', { host: '[::1]:8001' }, true],
    ['an address of IPv4 within one of IPv6', '::1', { host: '[::ffff:127.0.0.1]:8001' }, true],
    ['an address of another machine within one of IPv6', '::1', { host: '[::ffff:10.0.0.1]' }, false],
    ['a mapped IPv4 address', '::ffff:127.0.0.1', { host: 'localhost:8001' }, true],
    ['the server’s own page', '127.0.0.1', { host: 'localhost:8001', origin: 'http://localhost:8001' }, true],
    ['a page of another site', '127.0.0.1', { host: 'localhost:8001', origin: 'https://evil.example' }, false],
    ['a page on another local port', '127.0.0.1', { host: 'localhost:8001', origin: 'http://localhost:3000' }, false],
    ['a sandboxed page', '127.0.0.1', { host: 'localhost:8001', origin: 'null' }, false],
    [
      'a page that does not name its origin',
      '127.0.0.1',
      { host: 'localhost:8001', 'sec-fetch-site': 'cross-site' },
      false,
    ],
    [
      'a page of another local port that does not',
      '127.0.0.1',
      { host: '[::1]', 'sec-fetch-site': 'same-site' },
      false,
    ],
    ['the browser’s user', '127.0.0.1', { host: 'localhost:8001', 'sec-fetch-site': 'none' }, true],
    ['a rebound host name', '127.0.0.1', { host: 'evil.example:8001' }, false],
    ['a name that only begins like loopback', '127.0.0.1', { host: '127.0.0.1.evil.example' }, false],
    ['another machine', '10.0.0.7', { host: '127.0.0.1:8001' }, false],
    ['a request without Host', '127.0.0.1', {}, false],
  ])('allows only local callers in loopback mode: %s', (_, address, headers, allowed) => {
    expect(isControlAllowed('loopback', address, headers)).toBe(allowed)
  })

  it('allows every request in the mode "anyone", and none in the mode "off"', () => {
    expect(isControlAllowed('anyone', '10.0.0.7', { host: 'x', origin: 'https://evil.example' })).toBe(true)
    expect(isControlAllowed('off', '127.0.0.1', { host: '127.0.0.1' })).toBe(false)
  })
})
