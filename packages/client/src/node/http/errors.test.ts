import { expect, it } from 'vitest'
import { codedError } from '../../lib/coded-error.ts'
import { connectionError, suspectSettings } from './errors.ts'
import type { Route } from './types.ts'

const DIRECT: Route = { origin: new URL('https://kube.test:6443'), tls: {}, proxy: undefined }

it.each([
  ['ERR_PROXY_AUTH', "put the proxy's user name and password in its URL", []],
  ['ERR_TLS_CERT_ALTNAME_INVALID', '"tls-server-name"', []],
  ['ERR_SSL_TLSV13_ALERT_CERTIFICATE_REQUIRED', 'requires a valid client certificate', ['keyPair']],
  ['ERR_SSL_TLSV1_ALERT_UNKNOWN_CA', 'requires a valid client certificate', ['keyPair']],
  ['CERT_HAS_EXPIRED', "check this machine's clock", []],
  ['SELF_SIGNED_CERT_IN_CHAIN', 'set "certificate-authority"', ['ca']],
  ['UNABLE_TO_VERIFY_LEAF_SIGNATURE', 'set "certificate-authority"', ['ca']],
  ['ERR_SSL_WRONG_VERSION_NUMBER', 'use http:// if it does not serve TLS', ['keyPair']],
  ['ERR_OSSL_PEM_NO_START_LINE', 'in PEM format', ['ca', 'keyPair']],
  ['ERR_BORINGSSL', 'in PEM format', ['ca', 'keyPair']],
  ['ERR_INVALID_CHAR', 'remove line breaks', []],
  ['HEADERS_TOO_LARGE', 'send fewer groups', []],
  ['ECONNREFUSED', 'check that the server is running', ['ca', 'keyPair']],
])('gives the remedy for %s, and the settings that may cause it', (code, remedy, suspects) => {
  const cause = codedError(code, 'failed')
  expect(connectionError(cause, DIRECT).message).toContain(remedy)
  expect(suspectSettings(cause)).toEqual(suspects)
})

it("blames the CA if Bun's message does", () => {
  expect(suspectSettings(codedError('ERR_BORINGSSL' as string, 'Invalid CA'))).toEqual(['ca'])
})

it('adds no advice about the network to the error of a blocked request', () => {
  const cause = codedError('ERR_REQUEST_BLOCKED' as string, 'Blocked GET')
  expect(connectionError(cause, DIRECT)).toBe(cause)
})

it('names the proxy without its password, and keeps the code and the cause', () => {
  const cause = codedError('ECONNRESET', 'reset')
  expect(connectionError(cause, { ...DIRECT, proxy: new URL('http://me:secret@proxy.test:3128') })).toMatchObject({
    name: 'TypeError',
    code: 'ECONNRESET',
    cause,
    message:
      'The connection to https://kube.test:6443 through the proxy http://proxy.test:3128 failed: reset; check "proxy-url" in the kubeconfig, or HTTPS_PROXY, HTTP_PROXY and NO_PROXY',
  })
})

it.each([
  [new AggregateError([new Error('IPv6 refused'), new Error('IPv4 refused')]), 'IPv6 refused, IPv4 refused'],
  [Object.assign(new Error('80:error:0A00010B'), { reason: 'wrong version number' }), 'wrong version number'],
  [new Error('self-signed certificate ; try --use-system-ca'), 'self-signed certificate'],
])('summarizes cause %#', (cause, problem) => {
  expect(connectionError(cause, DIRECT).message).toContain(`kube.test:6443 failed: ${problem}; check`)
})
