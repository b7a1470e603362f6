// Usage: pnpm tarballs [DIRECTORY]
// Packs the built packages into DIRECTORY (default: tarballs/) and prints the paths.
import { readOptions } from '../options.ts'
import { packTarballs } from '../packaging/tarballs.ts'

const [destination = 'tarballs'] = readOptions({ allowPositionals: true }).positionals
for (const file of Object.values(packTarballs(destination))) console.log(file)
