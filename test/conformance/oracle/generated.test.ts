import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { repository } from '../../support/real-server/files.ts'
import { generated } from './generated.ts'

it('lists only generated files that exist', () => {
  expect(generated.filter(({ file }) => !existsSync(join(repository, file)))).toEqual([])
})
