import { afterEach, expect, it, vi } from 'vitest'
import { proxyFromEnvironment } from './proxy.ts'

afterEach(() => vi.unstubAllEnvs())

it.each([
  ['*', ['a.test', '10.0.0.1'], []],
  [' A.test ,,', ['a.test', 'b.a.test:6443', 'localhost', '[::1]'], ['ba.test']],
  ['.a.test', ['b.a.test'], ['a.test']],
  ['*.a.test', ['b.a.test'], ['a.test']],
  ['a.test:443', ['a.test'], ['a.test:6443']],
  ['10.96.0.0/12,fd00::/8', ['10.100.0.1', '[fd12::1]'], ['10.0.0.1', 'a.test']],
  ['fd00:0::1,[fd00::2]:6443', ['[fd00::1]', '[fd00::2]:6443'], ['[fd00::2]']],
  ['10.0.0.0/99,a/8,:443,0.1', [], ['10.0.0.1']],
])('NO_PROXY=%s exempts %j but not %j', (rules, direct, proxied) => {
  vi.stubEnv('HTTPS_PROXY', 'proxy.test:3128')
  vi.stubEnv('NO_PROXY', rules)
  expect([...direct, ...proxied].filter((host) => proxyFromEnvironment(new URL(`https://${host}`)))).toEqual(proxied)
})
