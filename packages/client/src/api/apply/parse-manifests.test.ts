import { expect, it, vi } from 'vitest'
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
  const applying = new KubeClient({ baseURL: 'http://kube.test', fetch }).apply(input)
  await expect(applying).rejects.toThrow(/metadata.name is missing.*generateName.*create\(object\)/)
  expect(fetch).not.toHaveBeenCalled()
})
