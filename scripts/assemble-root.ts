// Copies the built packages into dist/, the contents of the root package that a git URL installs, and writes its
// llms.txt. npm packs that package in place, so its manual has the repository's links.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { llmsTxt } from './packaging/llms-txt.ts'
import { writeRootDist } from './packaging/root-dist.ts'
import { readManifest, ROOT } from './packaging/workspace.ts'

writeRootDist(join(ROOT, 'dist'))
writeFileSync(join(ROOT, 'llms.txt'), llmsTxt({ root: ROOT, readme: 'README.md' }, readManifest(ROOT)))
