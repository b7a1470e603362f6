import { test } from '@freshread/mock-server/vitest'
import { expect, it, vi } from 'vitest'

const secrets = `${location.origin}/api/v1/namespaces/default/secrets`

it('blocks Kubernetes requests outside the fixture', async () => {
  await expect(fetch(secrets)).rejects.toThrow(TypeError)
})

test('watches over WebSocket under fake timers', async ({ kube, expect, onTestFinished }) => {
  vi.useFakeTimers()
  onTestFinished(() => vi.useRealTimers())
  const socket = new WebSocket(`${secrets.replace('http', 'ws')}?watch=1`, 'base64.binary.k8s.io')
  const message = new Promise((resolve) => socket.addEventListener('message', resolve))
  const headers = { 'content-type': 'application/json' }
  await fetch(secrets, { method: 'POST', headers, body: '{"metadata":{"name":"a"}}' })
  expect(JSON.parse((await message).data)).toMatchObject({ type: 'ADDED', object: { metadata: { name: 'a' } } })
  expect(kube).toHaveReceivedRequest({ verb: 'watch' })
})

const loaded = test.extend({ kubeOptions: { load: '{ apiVersion: v1, kind: Secret, metadata: { name: a } }' } })
for (const round of [1, 2]) {
  loaded(`starts with the objects of the option load (${round})`, async ({ expect }) => {
    expect((await fetch(`${secrets}/a`, { method: 'DELETE' })).status).toBe(200)
  })
}
