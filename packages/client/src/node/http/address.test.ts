import { expect, it } from 'vitest'
import { addressOf, isLoopback, parseAddress } from './address.ts'

it.each([
  ['kube.test', { host: 'kube.test', port: 80 }],
  ['https://kube.test', { host: 'kube.test', port: 443 }],
  ['https://[fd00::1]:6443', { host: 'fd00::1', port: 6443 }],
  ['socks5://proxy.test', { host: 'proxy.test', port: 1080 }],
])('finds the host and port of %s', (address, expected) => {
  expect(addressOf(parseAddress(address)!)).toEqual(expected)
})

it.each([
  ['localhost', true],
  ['127.10.20.30', true],
  ['[::1]', true],
  ['localhost.kube.test', false],
  ['notlocalhost', false],
  ['127.0.0.1.kube.test', false],
])('%s is a loopback address: %s', (host, expected) => {
  expect(isLoopback(new URL(`http://${host}`))).toBe(expected)
})
