// Records the stored objects of a custom resource by running that release's own conversion webhook.
//   node test/compatibility/formats/record-conversions.ts RELEASE BUILT_CHECKOUT [FORM...]
// The forms are those of certificates.ts. The default is `convert`.
import type * as Extension from '../../../packages/client/src/extension.ts'
import type * as Client from '../../../packages/client/src/index.ts'
import type * as Server from '../../../packages/mock-server/src/index.ts'
import { type Form, WRITTEN, defineCertificate } from './certificates.ts'
import { furtherArguments, importReleased, writeRecords } from './released-code.ts'

const extension = await importReleased<typeof Extension>('client', 'extension')
const { KubeClient } = await importReleased<typeof Client>('client')
const { createKubeServer } = await importReleased<typeof Server>('mock-server')

const records: object[] = []
for (const form of (furtherArguments.length > 0 ? furtherArguments : ['convert']) as Form[]) {
  const { crd, conversionWebhook } = defineCertificate(extension, form)
  const server = createKubeServer({ webhookHandlers: { 'default/certificates-conversion': [conversionWebhook!] } })
  const kube = new KubeClient({ baseURL: 'http://kube.test', fetch: server.fetch })
  await kube.apply(crd, { fieldManager: 'recorder' })
  const [v1, v2] = ['v1', 'v2'].map((version) => kube.resource(`example.com/${version}`, 'certificates').in('default'))
  for (const [name, spec] of Object.entries(WRITTEN)) {
    // Report a refusal and go on, because the first releases could not compress annotations.
    await v2!.create({ metadata: { name }, spec } as Client.KubeObject).then(
      async () => records.push({ form, object: await v1!.get(name) }),
      (error: unknown) => console.warn(`Not recorded: ${form}, ${name}: ${String(error)}`),
    )
  }
  await server.close()
}
writeRecords('conversions.jsonl', records)
