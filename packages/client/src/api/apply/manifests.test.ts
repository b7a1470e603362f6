import { spawnSync } from 'node:child_process'
import { devNull } from 'node:os'
import { describe, expect, it } from 'vitest'
import { externalTool } from '../../../../../test/support/external-tool.ts'
import { stringifyJson } from '../../protocol/json.ts'
import { readManifests } from './manifests.ts'

const kubectl = externalTool('kubectl')
const HEAD = 'apiVersion: example.com/v1\nkind: Widget\nmetadata: {name: a}\n'
const json = (spec: string) => `{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"name":"a"},"spec":${spec}}`
const read = async (input: unknown) => (await readManifests(input)).map(({ object }) => object)

const SCALARS = '. .. +. 1. .5 1e3 0755 0o17 08 0x1F 0b11 1_000 _ 12:30 2001-01-01 y N on Off ~ Null = <<'.split(' ')
const DOCUMENTS = [
  `${HEAD}spec:\n${SCALARS.map((scalar) => `- ${scalar}\n`).join('')}`,
  `${HEAD}spec: {k: first, k: last, 1: a, yes: b, 1.50: c}\n`,
  `${HEAD}spec:\n  args: [\n  "a",\n  "b"\n  ]\n`,
  `${HEAD}base: &base {a: 1, b: 2}\nspec: {<<: *base, b: !!str 3, c: !!binary aGk=}\n`,
  'apiVersion: v1\nkind: ConfigMapList\nitems:\n- {metadata: {name: a}, data: {k: .}}\n',
  'apiVersion: v1\nkind: List\nitems: null\n',
  '# only a comment\n',
  `\ufeff${HEAD}spec: |\n  ---\n  no final newline`,
]

describe.skipIf(!kubectl)('compared with kubectl', () => {
  it.each([
    ['YAML documents', DOCUMENTS.join('--- # next\n')],
    ['UTF-16 with CRLF', Buffer.from(`\ufeff${DOCUMENTS.join('---\n').replaceAll('\n', '\r\n')}`, 'utf16le')],
    ['a JSON stream', `${json(String.raw`"\ud83d\ude00\/\"}"`)}${json('{"k":1,"k":2}')}\n\t${json('1.0')}\n`],
  ])('reads the same objects from %s', async (_, input) => {
    const args = ['patch', '--local', '--type=merge', '-p', '{}', '-f', '-', '-o', 'jsonpath={@}{"\\n"}']
    const { stdout, stderr, status } = spawnSync(kubectl!, args, {
      input,
      encoding: 'utf8',
      env: { ...process.env, KUBECONFIG: devNull },
    })
    expect({ status, stderr }).toMatchObject({ status: 0 })
    expect(await read(input)).toEqual(
      stdout
        .trim()
        .split('\n')
        .map((line) => JSON.parse(line)),
    )
  })
})

it.each([`${HEAD}spec: 9007199254740993`, json('9007199254740993')])('keeps the int64 in %j', async (text) => {
  expect(stringifyJson((await read(text))[0]).text).toBe(json('9007199254740993'))
})

it('continues as YAML after one JSON document, like recent kubectl', async () => {
  expect(await read(`${json('1')}\n---\n${json('0755')}`)).toMatchObject([{ spec: 1 }, { spec: 0o755 }])
})

it('accepts directives and inline documents, which kubectl does not', async () => {
  expect(await read(`%YAML 1.1\n---\n${HEAD}--- ${json('1')}`)).toHaveLength(2)
})

it.each([
  [`${HEAD}---\n${HEAD}a: [`, /document 2: .*line 8/],
  [json(String.raw`"\ud83d\ude00",`), 'invalid JSON at position'],
  [`${json('1')}${json('2')}{"a"`, 'document 3'],
  [HEAD.replace('name: a', 'name: a, namespace: no'), 'metadata.namespace must be a string, got false; quote it'],
  [Uint8Array.of(0x61, 0xe9), 'line 1 is not valid UTF-8'],
])('locates the problem in %j', async (input, message) => {
  await expect(read(input)).rejects.toThrow(message)
})
