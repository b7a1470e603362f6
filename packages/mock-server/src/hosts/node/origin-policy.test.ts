import { describe, expect, it } from 'vitest'
import { corsHeadersFor, isOrigin, rejectionReason, type OriginPolicy } from './origin-policy.ts'

const nobody: OriginPolicy = { cors: [], hostNames: [] }
const some: OriginPolicy = { cors: ['https://app.example'], hostNames: ['kube.internal'] }
const host = 'localhost:8001'

describe('the origin policy', () => {
  it.each([
    ['a program', { host }],
    ['a program of HTTP/1.0', {}],
    ['a program that names an address', { host: '10.1.2.3:8001' }],
    ['a program that names an address of IPv6', { host: '[fd00::1]:8001' }],
    ['a program that writes an address as few do', { host: '[::FFFF:127.0.0.1]:8001' }],
    ['a program that writes a final dot and no port', { host: 'LocalHost.:' }],
    ['a program that calls itself a page', { host, origin: 'http://LOCALHOST/' }],
    ['a page of this server', { host: '10.1.2.3:8001', origin: 'http://10.1.2.3:8001' }],
    ['a page of this server behind a proxy with TLS', { host: '10.1.2.3', origin: 'https://10.1.2.3' }],
    ['a page of another port', { host, origin: 'http://localhost:3000' }],
    ['a page of another loopback name', { host, origin: 'https://app.localhost' }],
    ['a page of a loopback address', { host, origin: 'http://[::1]:3000' }],
  ])('allows %s', (_, headers) => {
    expect(rejectionReason(nobody, headers)).toBeUndefined()
  })

  it.each([
    ['a page of another site', { host, origin: 'https://evil.example' }],
    ['a page whose name begins as loopback does', { host, origin: 'http://127.0.0.1.evil.example' }],
    ['a page whose name ends in this machine’s', { host, origin: 'http://evillocalhost' }],
    ['a page of another address', { host: '10.1.2.3:8001', origin: 'http://10.1.2.4:8001' }],
    ['a sandboxed page', { host, origin: 'null' }],
    ['an extension of the browser', { host, origin: 'chrome-extension://abcdef' }],
    [
      'a page under a name that was made to lead here',
      { host: 'evil.example:8001', origin: 'http://evil.example:8001' },
    ],
    ['a name that was made to lead here', { host: 'evil.example:8001' }],
    ['a name that begins as an address does', { host: '127.0.0.1.evil.example' }],
    ['an empty name', { host: '' }],
    ['a name with one of this machine around it', { host: 'localhost@evil.example' }],
    ['a name with one of this machine behind it', { host: 'evil.example/localhost' }],
    ['a page with a name of this machine around its own', { host, origin: 'http://localhost:80@evil.example' }],
    ['a page among several', { host, origin: 'http://localhost:3000, https://evil.example' }],
  ])('rejects %s', (_, headers) => {
    expect(rejectionReason(nobody, headers)).toMatch(/--host-name|--cors/)
  })

  it('allows the origins and host names in its options', () => {
    expect(rejectionReason(some, { host: 'Kube.internal.:80', origin: 'https://app.example' })).toBeUndefined()
    expect(rejectionReason(some, { host, origin: 'https://app.example:8443' })).toContain('--cors')
    expect(rejectionReason(some, { host: 'x.kube.internal' })).toContain('--host-name')
    expect(rejectionReason({ cors: ['*'], hostNames: [] }, { host, origin: 'null' })).toBeUndefined()
  })

  it('allows credentials for listed and local origins, but not through the wildcard', () => {
    const all: OriginPolicy = { cors: ['*', 'https://app.example'], hostNames: [] }
    const credentials = (origin: string) => {
      const headers = corsHeadersFor(all, { host, origin })
      return [headers['access-control-allow-origin'], headers['access-control-allow-credentials']]
    }
    expect(credentials('https://app.example')).toEqual(['https://app.example', 'true'])
    expect(credentials('http://localhost:3000')).toEqual(['http://localhost:3000', 'true'])
    expect(credentials('https://evil.example')).toEqual(['*', undefined])
  })

  it.each([
    ['https://app.example', true],
    ['http://localhost:3000', true],
    ['chrome-extension://abcdef', true],
    ['https://app.example/', false],
    ['https://app.example:443', false],
    ['app.example', false],
    ['', false],
  ])('decides whether %j is a valid origin', (text, expected) => {
    expect(isOrigin(text)).toBe(expected)
  })
})
