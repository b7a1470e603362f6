import { joined, repeated } from './fill.ts'
import type { Case, SentRequest } from './request.ts'

const json = { 'content-type': 'application/json' }
const configMaps = '/api/v1/namespaces/default/configmaps'
const labels = Object.fromEntries(Array.from({ length: 20 }, (_, i) => [`k${i}`, `v${i}`]))

/** Creates 50 labelled ConfigMaps, so that selectors have objects to match. */
const before: readonly SentRequest[] = Array.from({ length: 50 }, (_, i) => ({
  method: 'POST',
  path: configMaps,
  headers: json,
  body: JSON.stringify({ metadata: { name: `a${i}`, labels } }),
}))

const TEXTS: Readonly<Record<string, (bytes: number) => string>> = {
  letters: (bytes) => repeated('a', bytes),
  digits: (bytes) => repeated('9', bytes),
  commas: (bytes) => repeated(',', bytes),
  equals: (bytes) => repeated('=', bytes),
  spaces: (bytes) => repeated(' ', bytes),
  quotes: (bytes) => repeated('"', bytes),
  slashes: (bytes) => repeated('a/', bytes),
  semicolons: (bytes) => repeated('a;q=0.5,', bytes),
  'half an escape': (bytes) => repeated('%', bytes),
  emoji: (bytes) => repeated('\u{1f600}', bytes / 4),
}

const SELECTORS: Readonly<Record<string, (bytes: number) => string>> = {
  'many requirements': (bytes) => joined(bytes, ',', (i) => `k${i % 20}=v${i % 20}`),
  'many that differ': (bytes) => joined(bytes, ',', (i) => `!x${i}`),
  'a set of many': (bytes) => `k1 in (${joined(bytes, ',', (i) => `v${i}`)})`,
  'many sets': (bytes) => joined(bytes, ',', (i) => `k1 notin (x${i})`),
  'many bounds': (bytes) => joined(bytes, ',', (i) => `k1>${1_000_000 + i}`),
  'a set in no order': (bytes) => `k1 in (${joined(bytes, ',', (i) => `v${(i * 7919) % 1_000_003}`)})`,
  'wrong values': (bytes) => `k1 in (${joined(bytes, ',', (i) => `-v${i}`)})`,
  'one namespace': (bytes) => joined(bytes, ',', () => 'metadata.namespace=default'),
  parentheses: (bytes) => `a in ${repeated('(', bytes)}`,
  backslashes: (bytes) => `metadata.name=${repeated('\\\\', bytes)}`,
  'open escapes': (bytes) => `metadata.name=${repeated('\\', bytes)}`,
  'names, not equal': (bytes) => joined(bytes, ',', (i) => `metadata.name!=x${i}`),
}

const SHARDS: Readonly<Record<string, (bytes: number) => string>> = {
  'many ranges': (bytes) =>
    joined(bytes, '||', () => "shardRange(object.metadata.uid, '0x0000000000000000', '0x8000000000000000')"),
  parentheses: (bytes) => repeated('(', bytes),
  'or, or': (bytes) => joined(bytes, '||', () => 'a'),
}

const PARAMETERS = [
  'labelSelector',
  'fieldSelector',
  'shardSelector',
  'continue',
  'limit',
  'resourceVersion',
  'resourceVersionMatch',
  'timeoutSeconds',
  'pretty',
]
const WRITE_PARAMETERS = [
  'fieldManager',
  'fieldValidation',
  'dryRun',
  'force',
  'propagationPolicy',
  'gracePeriodSeconds',
]
const HEADERS = [
  'accept',
  'accept-encoding',
  'authorization',
  'content-type',
  'user-agent',
  'impersonate-user',
  'impersonate-group',
  'impersonate-extra-a',
  'origin',
  'traceparent',
]

/** The size limit for the request line and headers together. */
const MAX_HEADER_BYTES = 1024 * 1024

function cases(name: string, texts: typeof TEXTS, request: (text: string) => SentRequest): readonly Case[] {
  return Object.entries(texts).map(([what, text]) => ({
    name: `${name}: ${what}`,
    before,
    make: (bytes) => [request(text(Math.min(bytes, MAX_HEADER_BYTES)))],
  }))
}

const list = (parameter: string) => (text: string) => ({
  method: 'GET',
  path: `${configMaps}?${parameter}=${encodeURIComponent(text)}`,
})

/** Returns the cases that make a query parameter, a header or the URL path large. */
export function queryCases(): readonly Case[] {
  const body = JSON.stringify({ metadata: { name: 'b' } })
  return [
    ...PARAMETERS.flatMap((parameter) => cases(`?${parameter}`, TEXTS, list(parameter))),
    ...cases('?labelSelector', SELECTORS, list('labelSelector')),
    ...cases('?fieldSelector', SELECTORS, list('fieldSelector')),
    ...cases('?shardSelector', SHARDS, list('shardSelector')),
    ...WRITE_PARAMETERS.flatMap((parameter) =>
      cases(`POST ?${parameter}`, TEXTS, (text) => ({
        method: 'POST',
        path: `${configMaps}?${parameter}=${encodeURIComponent(text)}`,
        headers: json,
        body,
      })),
    ),
    ...HEADERS.flatMap((header) =>
      cases(`${header}:`, TEXTS, (text) => ({
        method: 'POST',
        path: configMaps,
        headers: { ...json, [header]: text },
        body,
      })),
    ),
    ...cases('path', TEXTS, (text) => ({ method: 'GET', path: `${configMaps}/${encodeURIComponent(text)}` })),
    ...cases('path, as it is', { slashes: TEXTS['slashes']! }, (text) => ({ method: 'GET', path: `/${text}` })),
    ...cases('query', { parameters: (bytes) => joined(bytes, '&', (i) => `a${i}=b`) }, (text) => ({
      method: 'GET',
      path: `${configMaps}?${text}`,
    })),
    ...cases('query', { 'one parameter': (bytes) => joined(bytes, '&', () => 'labelSelector=a') }, (text) => ({
      method: 'GET',
      path: `${configMaps}?${text}`,
    })),
  ]
}
