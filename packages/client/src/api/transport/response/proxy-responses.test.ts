import { expect, it } from 'vitest'
import { stubClient } from '../../../../test/support/stubs/stub-client.ts'

const path = '/api/v1/namespaces/default/services/web/proxy/reload'

it.each([
  ['POST', 204],
  ['PUT', 201],
  ['PATCH', 202],
  ['GET', 204],
  ['HEAD', 200],
])('returns a Status for a proxied %s that gets %i without a body', async (method, code) => {
  const { kube } = stubClient(() => new Response(null, { status: code }))
  expect(await kube.request({ method, path })).toEqual({ kind: 'Status', status: 'Success', code })
})

it.each(['reloaded', '<html></html>', 'true'])('names stream() for the proxied response %s', async (text) => {
  const { kube } = stubClient(() => new Response(text))
  await expect(kube.request({ method: 'POST', path })).rejects.toThrow(/succeeded.*stream\(\)/)
})

it('still rejects an empty response to the creation of an object', async () => {
  const { kube } = stubClient(() => new Response(null, { status: 204 }))
  await expect(kube.resource('v1', 'namespaces').create({})).rejects.toThrow('is not a Kubernetes object')
})

it("does not refuse spec.replicas in an application's own body", async () => {
  const { kube, warnings } = stubClient(() => Response.json({}))
  await kube.request({ method: 'PUT', path, body: { spec: { replicas: NaN } } })
  expect(warnings).toEqual([expect.stringContaining('spec.replicas is NaN')])
})
