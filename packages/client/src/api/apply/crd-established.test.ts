import { expect, it } from 'vitest'
import { track } from '../../../test/support/stubs/manual-server.ts'
import { statusResponse, stubClient } from '../../../test/support/stubs/stub-client.ts'
import { type CustomResourceDefinition, waitUntilEstablished } from './crd-established.ts'

const crd = {
  metadata: { name: 'widgets.example.com' },
  spec: { group: 'example.com', names: { plural: 'widgets', kind: 'Widget' } },
}

it.each([
  [500, 'etcdserver: leader changed', 'resolved'],
  [403, 'forbidden', expect.stringContaining('forbidden')],
])('after 20 s of %i "%s", ends as %s', async (code, message, state) => {
  let response = () => statusResponse(code, { message })
  const { kube, clock } = stubClient(() => response())
  const crds = kube.resource<CustomResourceDefinition>('apiextensions.k8s.io/v1', 'customresourcedefinitions')
  const waiting = track(waitUntilEstablished(crds, crd, { timeoutMs: 60_000 }))
  await clock.step(20_000)
  response = () => Response.json({ ...crd, status: { conditions: [{ type: 'Established', status: 'True' }] } })
  await clock.step(20_000)
  expect(waiting).toEqual({ state })
})
