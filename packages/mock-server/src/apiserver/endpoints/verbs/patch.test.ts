import { afterEach, beforeEach, expect, test } from 'vitest'
import { WIDGETS, widgetDefinition } from '../../../../../../test/support/widgets.ts'
import { createKubeServer, type KubeServer } from '../../../index.ts'

let kube: KubeServer
beforeEach(async () => {
  kube = createKubeServer()
  await kube.load([widgetDefinition(), { apiVersion: 'example.com/v1', kind: 'Widget', metadata: { name: 'a' } }])
})
afterEach(() => kube.close())

// The texts are those of the real server.
test.each([
  ['{"apiVersion":{}}', 'object into Go struct field .apiVersion'],
  ['{"apiVersion":5}', 'number into Go struct field .apiVersion'],
  ['{"kind":["a"]}', 'array into Go struct field .kind'],
])('rejects a patch that turns a custom resource into %s', async (patch, told) => {
  const response = await kube.handle({
    method: 'PATCH',
    path: `${WIDGETS}/a`,
    query: '',
    headers: { 'content-type': 'application/merge-patch+json' },
    body: new TextEncoder().encode(patch),
    signal: new AbortController().signal,
  })
  expect(response.status).toBe(422)
  expect(new TextDecoder().decode(response.body as Uint8Array)).toContain(
    `couldn't get version/kind; json parse error: json: cannot unmarshal ${told} of type string`,
  )
})
