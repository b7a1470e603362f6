// Records the annotations that a version's own `toStorage` and `fromStorage` wrote. The last release to do so was 0.13.0.
//   node --conditions=@freshread/source test/compatibility/formats/record-saved-fields.ts v0.13.0 BUILT_CHECKOUT
import { writeFileSync } from 'node:fs'
import type * as Extension from '../../../packages/client/src/extension.ts'
import type { ResourceOptions, Version } from '../../../packages/client/src/extension/resource/resource-types.ts'
import { metadata, optionsOf } from '../../../packages/client/test/support/resources/release.ts'
import { RECORDS_FILE, SAMPLES } from '../../../packages/client/test/support/resources/saved-field-samples.ts'
import { convertByReview } from '../../../packages/client/test/support/reviews.ts'
import { importReleased } from './released-code.ts'

const { defineResource } = await importReleased<typeof Extension>('client', 'extension')
const IGNORED: Extension.Kept = { get: () => undefined, set() {} }

function withOwnFunctions({ convert, ...version }: Version): object {
  const functions = Object.entries(convert ?? {}).map(([name, run]) => [
    name,
    (object: never) => run(object, IGNORED as never),
  ])
  return { ...version, ...Object.fromEntries(functions) }
}

function define({ versions, ...options }: ResourceOptions): Extension.DefinedResource {
  const entries = Object.entries(versions).map(([name, version]) => [name, withOwnFunctions(version)])
  return defineResource({ ...options, versions: Object.fromEntries(entries) } as never)
}

const lines: string[] = []
for (const [name, sample] of Object.entries(SAMPLES)) {
  for (const storage of sample.storage ? [sample.storage] : (['v1', 'v2'] as const)) {
    const written = { apiVersion: 'example.com/v2', kind: 'App', metadata, spec: sample.spec }
    const object = await convertByReview(define(optionsOf({ ...sample, storage })), written, 'example.com/v1')
    lines.push(`${JSON.stringify({ name, storage, object })}\n`)
  }
}
writeFileSync(RECORDS_FILE, lines.join(''))
