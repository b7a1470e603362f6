import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { writeFiles } from './release-files.ts'
import { upgrade } from './upgrade.ts'

const STEP = { says: 'Rename `a` to `b`', files: ['*.ts'], find: 'a()', replace: 'b()' }

function createProject() {
  const project = mkdtempSync(join(tmpdir(), 'freshread-upgrade-'))
  onTestFinished(() => rmSync(project, { recursive: true }))
  writeFiles(project, { 'old.ts': 'a(); a()', 'other.ts': 'c()' })
  return project
}

test('applies a step that the newest entry has, however its lines wrap', () => {
  const project = createProject()
  expect(upgrade(project, [STEP], '# Changelog\n## 2\nRename `a`\nto `b`.')).toEqual(['old.ts'])
  expect(readFileSync(join(project, 'old.ts'), 'utf8')).toBe('b(); b()')
})

test('refuses a step that only an older entry has', () => {
  expect(() => upgrade(createProject(), [STEP], '## 2\nNews\n## 1\nRename `a` to `b`')).toThrow('lacks the step')
})

test('refuses a step that changes nothing', () => {
  expect(() => upgrade(createProject(), [{ ...STEP, find: 'z()' }], '## 2\nRename `a` to `b`')).toThrow(
    'No sample needs',
  )
})
