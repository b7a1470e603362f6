// The `prepack` script of each public package. It runs in that package's directory.
import { basename } from 'node:path'
import { stagePackage } from './packaging/stage.ts'
import { ROOT } from './packaging/workspace.ts'

stagePackage(ROOT, basename(process.cwd()))
