// Records today's built-in types as released. Run it in the checkout of the release.
//   node test/compatibility/formats/record-types.ts
import { writeFileSync } from 'node:fs'
import { RELEASED_MODEL, compatibleModel, printModel } from '../../../scripts/built-in-released.ts'

writeFileSync(RELEASED_MODEL, printModel(compatibleModel()))
