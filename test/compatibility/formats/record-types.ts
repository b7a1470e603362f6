// Records today's schemas of `builtIn()` as released. Run it in the checkout of the release.
//   node test/compatibility/formats/record-types.ts
import { writeFileSync } from 'node:fs'
import { RELEASED_SCHEMAS, nextRecord } from '../../../scripts/generate/built-in-released.ts'

writeFileSync(RELEASED_SCHEMAS, nextRecord())
