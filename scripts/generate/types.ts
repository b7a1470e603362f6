// Usage: pnpm generate types
// Rewrites the client's types and schemas of built-in kinds. Run it after packages/mock-server/data or the
// version of @kubernetes/client-node changes.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { compatibleModel } from './built-in-released.ts'
import { builtInTypeFiles } from './built-in-types.ts'
import { CLIENT_NODE_FIELDS, printClientNodeFields } from './client-node-fields.ts'
import { ROOT } from '../packaging/workspace.ts'

for (const [path, text] of Object.entries(builtInTypeFiles(compatibleModel()))) writeFileSync(join(ROOT, path), text)
writeFileSync(join(ROOT, CLIENT_NODE_FIELDS), printClientNodeFields())
