import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { CLIENT_NODE_FIELDS, printClientNodeFields } from './client-node-fields.ts'
import { ROOT } from '../packaging/workspace.ts'

test("the table of client-node's fields matches `pnpm generate types`", () => {
  expect(readFileSync(join(ROOT, CLIENT_NODE_FIELDS), 'utf8')).toBe(printClientNodeFields())
})
