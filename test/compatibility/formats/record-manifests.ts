// Records an operator's manifests by running that release's own operatorManifests().
//   node test/compatibility/formats/record-manifests.ts RELEASE BUILT_CHECKOUT
import type * as Extension from '../../../packages/client/src/extension.ts'
import { backupOperator } from './operator.ts'
import { importReleased, writeRecords } from './released-code.ts'

const extension = await importReleased<typeof Extension>('client', 'extension')
writeRecords('manifests.jsonl', extension.operatorManifests(backupOperator(extension)))
