import { expect, it } from 'vitest'
import { parseKubeconfig, readPem } from './read.ts'
import { parseYaml } from './yaml.ts'

it.each([
  ['token: !!binary dG9r', { token: 'tok' }],
  ['token: !<tag:yaml.org,2002:binary> dG9r', { token: 'tok' }],
  ['token: !!binary |\n  dG9r\n  ZW4=\n', { token: 'token' }],
  ['!!binary dG9rZW4=: a', { token: 'a' }],
  ['token: !!timestamp 2020-01-01', { token: '2020-01-01' }],
  ['token: !!str 012', { token: '012' }],
  ['token: !!python/unicode abc', { token: 'abc' }],
  ['insecure-skip-tls-verify: !!bool "yes"', { 'insecure-skip-tls-verify': true }],
  ['insecure-skip-tls-verify: "yes"', { 'insecure-skip-tls-verify': 'yes' }],
])('reads %j as plain data', (text, expected) => {
  expect(parseYaml(text)).toEqual(expected)
})

it.each([`!!binary ${btoa(btoa('PEM'))}`, '[80, 69, 77]'])('reads the certificate data %s as kubectl does', (data) => {
  const { clusters } = parseKubeconfig(
    Buffer.from(`clusters: [cluster: {certificate-authority-data: ${data}}]`),
    'file',
  )
  expect(readPem(clusters[0]!.value, 'certificate-authority')).toBe('PEM')
})
