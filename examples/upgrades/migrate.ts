import { parseArgs } from 'node:util'
import { migrateStorage } from '@freshread/client/extension'
import { connect } from '@freshread/client/node'
import { Volume } from './release-3.ts'

// Throws for any argument, so that a flag such as --dry-run or --context is not ignored.
parseArgs()
const kube = connect()
await migrateStorage(kube, Volume, { onProgress: ({ done, total }) => console.log(`${done} of ${total}`) })
