// Today's `convert` opens the objects that each release's conversion webhook has stored.
import { describe, expect, it, onTestFinished } from 'vitest'
import * as extension from '../../../packages/client/src/extension.ts'
import { KubeClient, type KubeObject } from '../../../packages/client/src/index.ts'
import { createKubeServer } from '../../../packages/mock-server/src/index.ts'
import { type Form, type ServedSpec, WRITTEN, defineCertificate } from './certificates.ts'
import { recordsOf, releasesWith } from './records.ts'

async function open({ metadata, ...stored }: KubeObject) {
  const { crd, conversionWebhook } = defineCertificate(extension, 'convert')
  const server = createKubeServer({ webhookHandlers: { 'default/certificates-conversion': [conversionWebhook!] } })
  onTestFinished(() => server.close())
  await server.load([crd, { ...stored, metadata }] as never)
  const kube = new KubeClient({ baseURL: 'http://kube.test', fetch: server.fetch })
  const clientOf = (version: string) =>
    kube.resource<KubeObject & { spec: ServedSpec }>(`example.com/${version}`, 'certificates').in('default')
  return { v1: clientOf('v1'), v2: clientOf('v2') }
}

describe.each(releasesWith('conversions.jsonl'))('release %s', (release) => {
  const samples = recordsOf<{ form: Form; object: KubeObject }>(release, 'conversions.jsonl')

  describe.each(samples)('the object $object.metadata.name, stored by the form $form', ({ object }) => {
    const name = object.metadata!.name!
    const written = WRITTEN[name]!

    it('reads as it was written', async () => {
      const { v2 } = await open(object)
      expect((await v2.get(name)).spec).toEqual(written)
    })

    it.each(['v1', 'v2'] as const)('keeps its other values after a write through %s', async (version) => {
      const clients = await open(object)
      await clients[version].patch(name, { spec: { host: 'new' } })
      expect((await clients.v2.get(name)).spec).toEqual({ ...written, host: 'new' })
    })

    it('loses a value that a write removes', async () => {
      const { v1, v2 } = await open(object)
      await v2.patch(name, { spec: { notes: null } })
      expect((await v2.get(name)).spec).toEqual({ ...written, notes: undefined })
      expect(JSON.stringify((await v1.get(name)).metadata!.annotations ?? {})).not.toMatch(/notes|packed/)
    })
  })
})
