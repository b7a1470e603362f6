// Copies the examples' files into the guides that include them.
import { globSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { updateIncludes } from '../docs/includes.ts'

const root = join(import.meta.dirname, '../..')
for (const page of globSync('docs/{guides,client}/*.md', { cwd: root })) {
  const path = join(root, page)
  writeFileSync(path, updateIncludes(readFileSync(path, 'utf8'), root))
}
