import { parseArgs } from 'node:util'
import { migrateStorage } from '@freshread/client/extension'
import { connect } from '@freshread/client/node'
import { Volume } from './release-3.ts'

// Throws for any argument, so that a flag such as --dry-run or --context is not ignored.
parseArgs()
// A user at a terminal wants to know at once that the cluster is down. A rerun finishes an interrupted migration.
const kube = connect({ waitForServerMs: 0 })
await migrateStorage(kube, Volume, { onProgress: ({ done, total }) => console.log(`${done} of ${total}`) })
