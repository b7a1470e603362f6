import { describe, expect, it, vi } from 'vitest'
import { KubeClient } from '../kube-client.ts'
import { parseManifests } from './parse-manifests.ts'

it('the error names a promise of text', () => {
  expect(() => parseManifests(Promise.resolve('') as never)).toThrow('got a promise; await it')
})

const JOB = 'apiVersion: batch/v1\nkind: Job\nmetadata:\n  generateName: migrate-\n'
const job = { apiVersion: 'batch/v1', kind: 'Job', metadata: { generateName: 'migrate-' } }

it.each([
  ['a document', JOB],
  ['a List', JSON.stringify({ kind: 'List', items: [job] })],
  ['a typed list', JSON.stringify({ apiVersion: 'batch/v1', kind: 'JobList', items: [{ metadata: job.metadata }] })],
])('accepts generateName instead of a name in %s', (_, text) => {
  expect(parseManifests(text)).toEqual([job])
})

it.each([
  ['""', 'metadata.name is missing'],
  ['12', 'metadata.generateName must be a string, got 12'],
])('refuses the generateName %s', (value, message) => {
  expect(() => parseManifests(JOB.replace('migrate-', value))).toThrow(message)
})

it.each([
  ['text', JOB],
  ['objects', [job]],
])('apply refuses generateName in %s, and names create()', async (_, input) => {
  const fetch = vi.fn()
  const applying = new KubeClient({ baseURL: 'http://kube.test', fetch }).apply(input, { fieldManager: 'test' })
  await expect(applying).rejects.toThrow(/metadata.name is missing.*generateName.*create\(object\)/)
  expect(fetch).not.toHaveBeenCalled()
})

describe('strict', () => {
  const HEAD = 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: a }\n'
  const JSON_HEAD = '{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a"},\n'
  const REPEATED = `${HEAD}data:\n  env: a\n  env: b\n`

  it.each([
    ['a scalar', REPEATED, 6],
    ['a block', `${HEAD}env:\n  - a\nenv:\n  - b\n  - c\n`, 6],
    ['an item of a list', `${HEAD}list:\n  - env: a\n    other: b\n    "env": c\n`, 7],
    ['a flow map', `${HEAD}data: { env: a,\n  env: b }\n`, 5],
    ['an anchor', `${HEAD}a: &x\n  env: a\n  env: b\nb: *x\n`, 6],
    ['a later document', `${HEAD}---\n# comment\n${REPEATED}`, 11],
    ['Windows line endings', `\ufeff${REPEATED.replaceAll('\n', '\r\n')}`, 6],
    ['JSON', `\n${JSON_HEAD}"env": [1],\n"\\u0065nv":\n[\n2]}`, 4],
    ['a later JSON document', `${JSON_HEAD}"a": 1}\n${JSON_HEAD}"env": 1,\n"env": 2}`, 5],
    ['YAML after JSON', `${JSON_HEAD}"a": 1}\n---\n${REPEATED}`, 9],
  ])('names the line of a repeated key in %s', (_, text, line) => {
    const message = `parseManifests: line ${line} repeats the key "env"; merge the two, or remove one`
    expect(() => parseManifests(text, { strict: true })).toThrow(new TypeError(message))
  })

  it('reads bytes', () => {
    expect(() => parseManifests(new TextEncoder().encode(REPEATED), { strict: true })).toThrow('line 6 repeats')
  })

  it('does not quote the key if the text has a Secret', () => {
    const text = `${REPEATED}---\n${HEAD.replace('ConfigMap', 'Secret')}`
    expect(() => parseManifests(text, { strict: true })).toThrow('line 6 repeats a key;')
  })

  it('escapes and shortens the key', () => {
    const key = `"\\e[2J\\u202e${'k'.repeat(900)}"`
    const parse = () => parseManifests(`${HEAD}${key}: a\n${key}: b\n`, { strict: true })
    expect(parse).toThrow(/^[ -~…]{50,450}$/)
  })

  it('advises a separator if one object overwrites another', () => {
    expect(() => parseManifests(HEAD + HEAD, { strict: true })).toThrow('separate documents with "---"')
  })

  it.each(['{ name: b }', '{ labels: {} }'])('names the line of a second metadata: %s', (metadata) => {
    const parse = () => parseManifests(`${HEAD}metadata: ${metadata}\n`, { strict: true })
    expect(parse).toThrow('line 4 repeats the key "metadata"')
  })

  it('accepts a key that overrides a merged one', () => {
    const [object] = parseManifests(`${HEAD}a: &x { env: a }\nb:\n  <<: *x\n  env: b\n`, { strict: true })
    expect(object).toMatchObject({ b: { env: 'b' } })
  })

  it.each([undefined, {}, { strict: false }])('keeps the last value with %j', (options) => {
    expect(parseManifests(REPEATED, options)).toMatchObject([{ data: { env: 'b' } }])
  })

  it('refuses a value that is no boolean', () => {
    expect(() => parseManifests(HEAD, { strict: 'yes' as never })).toThrow('option "strict" must be a boolean')
  })

  it.each([{ Strict: true }, { stict: true }])('suggests the option for the typo %j', (options) => {
    expect(() => parseManifests(HEAD, options as never)).toThrow('did you mean "strict"?')
  })

  it.each([true, 'strict'])('refuses %j in place of the options', (options) => {
    expect(() => parseManifests(HEAD, options as never)).toThrow('options must be an object')
  })

  it('has one required parameter, which curry functions count', () => {
    expect(parseManifests).toHaveLength(1)
  })

  it('works in flatMap', () => {
    expect([HEAD, REPEATED].flatMap(parseManifests).map(({ metadata }) => metadata.name)).toEqual(['a', 'a'])
  })
})
