import { migrateStorage } from '@freshread/client/extension'
import { connect } from '@freshread/client/node'
import { Volume } from './release-3.ts'

const kube = connect({ defaults: '2027-01' })
await migrateStorage(kube, Volume, { onProgress: ({ done, total }) => console.log(`${done} of ${total}`) })
