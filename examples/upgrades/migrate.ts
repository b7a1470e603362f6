import { migrateStorage } from '@freshread/client/extension'
import { connect } from '@freshread/client/node'
import { Volume } from './release-3.ts'

await migrateStorage(connect(), Volume, { onProgress: ({ done, total }) => console.log(`${done} of ${total}`) })
