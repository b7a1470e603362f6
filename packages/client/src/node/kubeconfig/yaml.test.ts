import { expect, it } from 'vitest'
import { temporaryFile } from '../../../test/support/credential-setup.ts'
import { parseKubeconfig, readKubeconfig, readPem } from './read.ts'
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

it('names the file, the line and the encoding of a kubeconfig in Windows-1252', () => {
  const file = temporaryFile('config', Buffer.from('users:\r\n- user:\r\n    as: rené\r\n', 'latin1'))
  expect(() => readKubeconfig(file)).toThrow(`${file}: line 3 is not valid UTF-8, and may be in Windows-1252`)
})

it('names the line of a wrapped token, instead of reading the namespace 0123 as a number', () => {
  const text = 'contexts:\n- context:\n    namespace: 0123\nusers:\n- user:\n    token: "abc\ndef"\n'
  expect(() => parseYaml(text)).toThrow(/^invalid YAML at line 6, .* join any wrapped value$/)
  expect(parseYaml(text.replace('abc\n', 'abc'))).toMatchObject({ contexts: [{ context: { namespace: '0123' } }] })
})
