import { execFileSync } from 'node:child_process'
import { expect, it } from 'vitest'
import { ROOT, readManifest } from './packaging/workspace.ts'

it('every command that names a version of pnpm names the one in `packageManager`', () => {
  const args = ['grep', '-IoE', 'pnpm@[0-9]+(\\.[0-9]+)*', '--', ':!*CHANGELOG.md']
  const mentions = execFileSync('git', args, { cwd: ROOT, encoding: 'utf8' }).trim().split('\n')
  const { packageManager } = readManifest(ROOT)
  expect(mentions.filter((mention) => !mention.endsWith(`:${packageManager}`))).toEqual([])
})
