import { createPrivateKey, generateKeyPairSync } from 'node:crypto'
import { describe, expect, it } from 'vitest'
import { normalizePrivateKey } from './private-key.ts'

const keys = {
  rsa: generateKeyPairSync('rsa', { modulusLength: 1024 }).privateKey,
  p256: generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey,
  p521: generateKeyPairSync('ec', { namedCurve: 'P-521' }).privateKey,
  ed25519: generateKeyPairSync('ed25519').privateKey,
}

describe.each([
  ['rsa', 'pkcs1'],
  ['rsa', 'pkcs8'],
  ['p256', 'sec1'],
  ['p256', 'pkcs8'],
  ['p521', 'sec1'],
  ['ed25519', 'pkcs8'],
] as const)('a %s key in %s', (name, type) => {
  const pem = keys[name].export({ type, format: 'pem' }).toString()

  it.each(['', 'RSA ', 'EC ', 'ECDSA ', 'ED25519 ', 'ENCRYPTED '])('may be labelled "%sPRIVATE KEY"', (prefix) => {
    expect(normalizePrivateKey(pem.replaceAll(/(RSA |EC )?PRIVATE KEY/g, `${prefix}PRIVATE KEY`))).toBe(pem)
  })

  it.each([
    ['CRLF', pem.replaceAll('\n', '\r\n')],
    ['a header', pem.replace('\n', '\nComment: my-key\n\n')],
    ['indented data', pem.replaceAll(/^(?=[^-])/gm, ' \t')],
    ['other blocks', `note\n-----BEGIN EC PARAMETERS-----\nBggq\n-----END EC PARAMETERS-----\n${pem}more`],
  ])('may have %s', (_, text) => {
    expect(createPrivateKey(normalizePrivateKey(text)).equals(keys[name])).toBe(true)
  })
})

const encrypted = { format: 'pem', cipher: 'aes-128-cbc', passphrase: 'secret' } as const

it.each([
  ['an encrypted PKCS #8 key', keys.rsa.export({ type: 'pkcs8', ...encrypted }).toString()],
  ['an encrypted PKCS #1 key', keys.rsa.export({ type: 'pkcs1', ...encrypted }).toString()],
  ['half a key', keys.rsa.export({ type: 'pkcs1', format: 'pem' }).toString().slice(0, 300)],
  ['a DSA key', keys.rsa.export({ type: 'pkcs1', format: 'pem' }).toString().replaceAll('RSA P', 'DSA P')],
  ['an empty block', '-----BEGIN PRIVATE KEY-----\n-----END PRIVATE KEY-----\n'],
  ['an empty text', ''],
])('leaves %s unchanged', (_, text) => {
  expect(normalizePrivateKey(text)).toBe(text)
})
