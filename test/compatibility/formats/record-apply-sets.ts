// Records the parents and members of ApplySets by running that release's own apply.
//   node test/compatibility/formats/record-apply-sets.ts RELEASE BUILT_CHECKOUT
import type * as Client from '../../../packages/client/src/index.ts'
import type * as Server from '../../../packages/mock-server/src/index.ts'
import { importReleased, writeRecords } from './released-code.ts'
import { APPLY_SETS, membersOf } from './shop.ts'

const { KubeClient } = await importReleased<typeof Client>('client')
const { createKubeServer } = await importReleased<typeof Server>('mock-server')

const server = createKubeServer()
const kube = new KubeClient({ baseURL: 'http://kube.test', fetch: server.fetch })
for (const applySet of APPLY_SETS) {
  await kube.apply(membersOf(applySet), { fieldManager: 'freshread', namespace: 'default', prune: { applySet } })
}
const isInSet = ({ metadata }: Client.KubeObject): boolean =>
  Object.keys(metadata?.labels ?? {}).some((key) => key.startsWith('applyset.kubernetes.io/'))
writeRecords('apply-sets.jsonl', ((await server.dump()) as readonly Client.KubeObject[]).filter(isInSet))
await server.close()
