// Records an operator's manifests by running that release's own operatorManifests().
//   node test/compatibility/formats/record-manifests.ts RELEASE BUILT_CHECKOUT
import { writeFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import type * as Extension from '../../../packages/client/src/extension.ts'
import { releaseFile } from '../releases.ts'
import { backupOperator } from './operator.ts'

const [release = '', checkout] = process.argv.slice(2)
if (!checkout) throw new Error('Usage: node test/compatibility/formats/record-manifests.ts RELEASE BUILT_CHECKOUT')
const entry = pathToFileURL(resolve(checkout, 'packages/client/dist/extension.mjs')).href
const extension = (await import(entry)) as typeof Extension

const lines = extension.operatorManifests(backupOperator(extension)).map((object) => `${JSON.stringify(object)}\n`)
writeFileSync(releaseFile(release, 'manifests.jsonl'), lines.join(''))
