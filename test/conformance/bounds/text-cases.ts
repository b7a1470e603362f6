import { joined, repeated } from './fill.ts'
import type { Case, SentRequest } from './request.ts'

/** Builders of YAML documents that are expensive to parse. Each returns about `bytes` bytes. */
const YAML: Readonly<Record<string, (bytes: number) => string>> = {
  aliases: (bytes) => `a: &a x\n${joined(bytes, '\n', (i) => `k${i}: *a`)}`,
  'chained merges': (bytes) =>
    `a0: &a0 {x: 1}\n${joined(bytes, '\n', (i) => `a${i + 1}: &a${i + 1} {<<: *a${i}, k: 1}`)}`,
  'a merge of many': (bytes) => `a: &a {x: 1}\nb:\n  <<: [${repeated('*a,', bytes)}]`,
  'many merges of much': (bytes) =>
    `a: &a {${joined(bytes / 2, ',', (i) => `k${i}: 1`)}}\n${joined(bytes / 2, '\n', (i) => `b${i}: {<<: *a}`)}`,
  'nested aliases': (bytes) =>
    `a0: &a0 [x]\n${joined(bytes, '\n', (i) => `a${i + 1}: &a${i + 1} [${repeated(`*a${i},`, 50)}]`)}`,
  anchors: (bytes) => joined(bytes, '\n', (i) => `- &a${i} x`),
  'double quotes': (bytes) => repeated('"', bytes),
  'single quotes': (bytes) => repeated("'", bytes),
  'an open quote': (bytes) => `a: "${repeated('a ', bytes)}`,
  'folded lines': (bytes) => `a: "${repeated(' aaa\n', bytes)}"`,
  'a block of lines': (bytes) => `a: |\n${repeated(' aaa\n', bytes)}`,
  'a block of empty lines': (bytes) => `a: >\n${repeated('\n', bytes)}`,
  'a plain text of lines': (bytes) => `a: b\n${repeated(' aaa\n', bytes)}`,
  'a flow list': (bytes) => `[${repeated('a,', bytes)}]`,
  'a block list': (bytes) => repeated('- a\n', bytes),
  'one key': (bytes) => repeated('a: b\n', bytes),
  documents: (bytes) => repeated('---\na\n', bytes),
  dashes: (bytes) => repeated('- ', bytes),
  'question marks': (bytes) => repeated('? ', bytes),
  colons: (bytes) => repeated(': ', bytes),
  braces: (bytes) => repeated('{', bytes),
  'closed brackets': (bytes) => repeated('[', Math.min(bytes / 2, 9000)) + repeated(']', Math.min(bytes / 2, 9000)),
  tags: (bytes) => repeated('- !!str a\n', bytes),
  'exclamation marks': (bytes) => repeated('!', bytes),
  directives: (bytes) => `${joined(bytes, '\n', (i) => `%TAG !a${i}! b`)}\n---\na: b`,
  comments: (bytes) => `${repeated('# a\n', bytes)}a: b`,
  spaces: (bytes) => `${repeated(' ', bytes)}a: b`,
  digits: (bytes) => `a: ${repeated('1', bytes)}`,
  'underscores in a number': (bytes) => `a: 1${repeated('_', bytes)}x`,
  'binary digits': (bytes) => `a: 0b${repeated('1', bytes)}`,
  base64: (bytes) => `a: !!binary ${repeated('A', bytes)}`,
  'control characters': (bytes) => `${repeated('a\n', bytes)}\u0001`,
}

const JSON_TEXTS: Readonly<Record<string, (bytes: number) => string>> = {
  brackets: (bytes) => repeated('[', bytes),
  'closed brackets': (bytes) => repeated('[', bytes / 2) + repeated(']', bytes / 2),
  'nested objects': (bytes) => `${repeated('{"a":', bytes / 6)}1${repeated('}', bytes / 6)}`,
  'one key': (bytes) => `{${joined(bytes, ',', () => '"a":1')}}`,
  'one key, many maps': (bytes) => `{${joined(bytes, ',', (i) => `"metadata":{"labels":{"a${i}":"b"}}`)}}`,
  keys: (bytes) => `{${joined(bytes, ',', (i) => `"${i}":1`)}}`,
  escapes: (bytes) => `{"kind":"${repeated('\\u0041', bytes)}"}`,
  'halves of characters': (bytes) => `{"kind":"${repeated('\\ud800', bytes)}"}`,
  backslashes: (bytes) => `{"kind":"${repeated('\\\\', bytes)}"}`,
  digits: (bytes) => `{"kind":${repeated('1', bytes)}}`,
  'long numbers': (bytes) => `{"data":[${repeated('12345678901234567890,', bytes)}1]}`,
  'an open text': (bytes) => `{"kind":"${repeated('a', bytes)}`,
  spaces: (bytes) => `${repeated(' ', bytes)}{`,
  'a key of 1 MB': (bytes) => `{"${repeated('a', bytes)}":{"a":1}}`,
}

/** Builds an invalid object in which many owner references set `controller: true`. At most one may do so. */
const owners = (bytes: number): string =>
  `{"metadata":{"name":"a","ownerReferences":[${joined(bytes, ',', (i) => `{"apiVersion":"v1","kind":"Node","name":"a${i}","uid":"${i}","controller":true}`)}]}}`

const configMaps = '/api/v1/namespaces/default/configmaps'

function bodies(name: string, type: string, texts: typeof YAML, method = 'POST'): readonly Case[] {
  return Object.entries(texts).map(([what, text]) => ({
    name: `${name}: ${what}`,
    make: (bytes): SentRequest[] => [
      {
        method,
        path: method === 'POST' ? configMaps : `${configMaps}/a?fieldManager=a`,
        headers: { 'content-type': type },
        body: text(bytes),
      },
    ],
  }))
}

/** Returns the cases that stress the YAML, JSON and protobuf parsers with a whole request body. */
export function textCases(): readonly Case[] {
  return [
    ...bodies('body in YAML', 'application/yaml', YAML),
    ...bodies('apply in YAML', 'application/apply-patch+yaml', YAML, 'PATCH'),
    ...bodies('body in JSON', 'application/json', { ...JSON_TEXTS, 'owners in control': owners }),
    ...bodies('apply in JSON', 'application/apply-patch+yaml', JSON_TEXTS, 'PATCH'),
    ...bodies('body in protobuf', 'application/vnd.kubernetes.protobuf', {
      'fields of no message': (bytes) => `k8s\0${repeated('\n\0', bytes)}`,
      groups: (bytes) => `k8s\0${repeated('\u000b', bytes)}`,
      'nested messages': (bytes) => `k8s\0${repeated('\u0012\u007f', bytes)}`,
    }),
  ]
}
