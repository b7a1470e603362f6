// Assembles the root package, which a git URL installs: copies the built packages into dist/, and writes llms.txt. npm
// packs the root package in place, so the links in its manual are not rewritten.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { llmsTxt } from '../packaging/llms-txt.ts'
import { writeRootDist } from '../packaging/root-dist.ts'
import { readManifest, ROOT } from '../packaging/workspace.ts'

writeRootDist(join(ROOT, 'dist'))
writeFileSync(
  join(ROOT, 'llms.txt'),
  llmsTxt({ root: ROOT, readme: 'README.md', installSource: 'tarballs' }, readManifest(ROOT)),
)
