import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { repository } from './files.ts'
import { generated } from './generated.ts'

it('knows where each file is that it makes', () => {
  expect(generated.filter(({ file }) => !existsSync(join(repository, file)))).toEqual([])
})
