// Tests the validation of fields that must hold a certificate, a key or a certificate request.
import type { RequestStep, Scenario } from '../../engine/scenario.ts'
import { get, patch, post } from '../../engine/steps.ts'

/** A self-signed CA certificate, valid for 100 years. Below are its key, a CSR for that key, and an unrelated key. */
const AUTHORITY =
  'MIIBLjCB4aADAgECAhRPU2TuYZfAwswoNg3U0/IUK1KG2jAFBgMrZXAwDDEKMAgGA1UEAwwBYTAgFw0yNjEyMjIwNTAzMDVaGA8yMTI2MTEyODA1MDMwNVowDDEKMAgGA1UEAwwBYTAqMAUGAytlcAMhAKMQivphHzjZ2Ez2deC+8v0DOLEifBrRnbs8dIEdkPngo1MwUTAdBgNVHQ4EFgQUWVH6T3VZaaoeYnt6QJX4xDWZFhwwHwYDVR0jBBgwFoAUWVH6T3VZaaoeYnt6QJX4xDWZFhwwDwYDVR0TAQH/BAUwAwEB/zAFBgMrZXADQQBwz0orHsJp89bcrBLubuCFGys3rji7q6BkOtkJzGMIkz+Vpv709iRM5D2lPCnm7TVmcU9vfeNeuJ2kTzYm4EED'
const KEY = 'MC4CAQAwBQYDK2VwBCIEII2scRjcFg2Q3k5dmjSfNnECcnWmCackbVFfjmA53xGY'
const REQUEST =
  'MIGLMD8CAQAwDDEKMAgGA1UEAwwBdTAqMAUGAytlcAMhAKMQivphHzjZ2Ez2deC+8v0DOLEifBrRnbs8dIEdkPngoAAwBQYDK2VwA0EA1JutwdFnVcuTXMHgIp7RKga89/7u60PY7KZBe3/NkOrtJXbJGxTDzmnGNKR8+e1ZncchKzI3tT6dk6uZzfizDQ=='
const OTHER_KEY =
  'MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQghVVx0wmhTQMfoOwRaok9Pu6/RkEUtO8KcJ/cQZuukX6hRANCAATbCXsyM0M69Pm8NJvfQryiNPB6pGYXvCnylII22tJBekejaKIXimA1X4Yb0deZ0JtYj/Sob3QyuuqkDXBUDXnC'

const block = (type: string, contents: string): string =>
  `-----BEGIN ${type}-----\n${contents}\n-----END ${type}-----\n`
const authority = block('CERTIFICATE', AUTHORITY)
const key = block('PRIVATE KEY', KEY)
const hello = 'aGVsbG8='
const base64 = (text: string): string => Buffer.from(text).toString('base64')

const pairs: Readonly<Record<string, readonly [certificate: string, key: string]>> = {
  pair: [authority, key],
  'other-key': [authority, block('PRIVATE KEY', OTHER_KEY)],
  texts: ['x', 'y'],
  'no-key': [authority, 'y'],
  switched: [key, authority],
  'certificate-twice': [authority, authority],
  'request-for-certificate': [block('CERTIFICATE REQUEST', REQUEST), key],
  'request-for-key': [authority, block('CERTIFICATE REQUEST', REQUEST)],
  'certificate-of-text': [block('CERTIFICATE', hello), key],
  'key-of-text': [authority, block('PRIVATE KEY', hello)],
  'certificate-cut': [authority.slice(0, 200), key],
  'certificate-extended': [block('CERTIFICATE', base64(`${atob(AUTHORITY)}a`)), key],
  'text-around': [`a\n${authority}b\n`, `a\n${key}b\n`],
  'carriage-returns': [authority.replaceAll('\n', '\r\n'), key],
  'in-one-line': [authority.replaceAll('\n', ''), key],
}

const REQUESTS = '/apis/certificates.k8s.io/v1/certificatesigningrequests'
const request = (name: string, pem: string): object => ({
  metadata: { name },
  spec: { request: base64(pem), signerName: 'example.com/s', usages: ['client auth'] },
})

const DEFINITIONS = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions'
const webhook = (caBundle: string): object => ({
  spec: {
    conversion: {
      strategy: 'Webhook',
      webhook: { clientConfig: { url: 'https://example.com', caBundle }, conversionReviewVersions: ['v1'] },
    },
  },
})

export default [
  {
    name: 'tls-secrets',
    about: 'Warnings of certificates and keys that cannot serve TLS',
    steps: Object.entries(pairs).map(([name, [certificate, itsKey]]) =>
      post(name, '/api/v1/namespaces/default/secrets?dryRun=All', {
        metadata: { name },
        type: 'kubernetes.io/tls',
        data: { 'tls.crt': base64(certificate), 'tls.key': base64(itsKey) },
      }),
    ),
  },
  {
    name: 'certificates-issued',
    about: 'What signers are asked for and issue, and the authorities of webhooks',
    steps: [
      post('request', REQUESTS, request('r', block('CERTIFICATE REQUEST', REQUEST))),
      ...Object.entries({
        text: 'x',
        certificate: authority,
        'request-of-text': block('CERTIFICATE REQUEST', hello),
        'request-empty': block('CERTIFICATE REQUEST', ''),
      }).map(([name, pem]): RequestStep => post(name, REQUESTS, request(name, pem))),
      ...Object.entries({
        'issued-text': 'x',
        'issued-key': key,
        'issued-text-in-block': block('CERTIFICATE', hello),
        'issued-both': authority + key,
        issued: authority,
      }).map(([id, pem]) => patch(id, `${REQUESTS}/r/status`, 'merge', { status: { certificate: base64(pem) } })),
      post('definition', DEFINITIONS, {
        metadata: { name: 'as.example.com' },
        spec: {
          group: 'example.com',
          names: { kind: 'A', plural: 'as' },
          scope: 'Namespaced',
          versions: [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }],
        },
      }),
      { sleep: 500 },
      ...Object.entries({ 'authority-text': 'x', 'authority-line': '\n', 'authority-key': key, authority }).map(
        ([id, pem]) => patch(id, `${DEFINITIONS}/as.example.com`, 'merge', webhook(base64(pem))),
      ),
    ],
  },
  {
    name: 'certificate-selectors',
    about: 'What certificates are asked for can be selected by',
    steps: ['clustertrustbundles', 'podcertificaterequests'].flatMap((resource) =>
      ['signerName', 'nodeName'].map((field) =>
        get(`${resource}-${field}`, `/apis/certificates.k8s.io/v1/${resource}?fieldSelector=spec.${field}%3Da`),
      ),
    ),
  },
] satisfies readonly Scenario[]
