import { expect, it, onTestFinished } from 'vitest'
import { type KubeServerOptions, createKubeServer } from '../../index.ts'

function start(options?: KubeServerOptions) {
  const server = createKubeServer(options)
  onTestFinished(() => server.close())
  return server
}
const failure = (input: unknown) =>
  start()
    .load(input as string)
    .then(
      () => '',
      (error: Error) => error.message,
    )

it.each([
  ['scheduling.k8s.io/v1beta1', 'PodGroup', 'PriorityClass'],
  ['lifecycle.k8s.io/v1alpha1', 'EvictionRequest', 'none'],
])('names what it serves of %s, and a remedy that works', async (apiVersion, kind, served) => {
  const object = { apiVersion, kind, metadata: { name: 'a', namespace: 'default' } }
  const message = await failure(object)
  expect(message).toContain(
    `on by default: ${served}. To serve it without validation, add { apiVersion: '${apiVersion}'`,
  )
  expect(message).not.toContain('CRD')
  expect(await start({ customKinds: [{ apiVersion, kind }] }).load(object)).toMatchObject([object])
})

it.each([
  ['v1', 'Confgmap'],
  ['policy/v1beta1', 'PodSecurityPolicy'],
  ['unknown/v1', 'Thing'],
])('advises nothing impossible for %s %s', async (apiVersion, kind) => {
  const message = await failure({ apiVersion, kind, metadata: { name: 'a' } })
  expect(message).toContain('check the spelling')
  expect(message).not.toMatch(/CRD|customKinds/)
})

const FIRST = 'apiVersion: v1\nkind: Namespace\nmetadata: { name: a }\n---\n'

it.each([
  ['a: b: c\n', /document 1: .*line 1\b/],
  [`${FIRST}a: b: c\n`, /document 2: .*line 5\b/],
  [`${FIRST}# empty\n---\n\ta: b\n`, /document 2: .*line 7\b/],
  [`${FIRST}a: 1\nb: c: d\n`, /document 2: .*line 6\b/],
])('names the document and the line of a syntax error in %j', async (text, position) => {
  expect(await failure(new TextEncoder().encode(text))).toMatch(position)
})
