// The `prepack` script of each public package. It runs in that package's directory.
import { basename } from 'node:path'
import { stagePackage } from '../packaging/stage.ts'
import { ROOT } from '../packaging/workspace.ts'

// The registry is the default, because a page that is published with the wrong steps cannot be corrected.
stagePackage(ROOT, basename(process.cwd()), process.env['FRESHREAD_TARBALLS'] === '1' ? 'tarballs' : 'registry')
