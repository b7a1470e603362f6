import { execFileSync } from 'node:child_process'
import { expect, it } from 'vitest'
import { ROOT } from '../packaging/workspace.ts'

it('every command that names a version of pnpm names the one in the README', () => {
  const args = ['grep', '-IoE', 'pnpm@[0-9]+(\\.[0-9]+)*', '--', ':!*CHANGELOG.md']
  const mentions = execFileSync('git', args, { cwd: ROOT, encoding: 'utf8' }).trim().split('\n')
  const expected = mentions.find((mention) => mention.startsWith('README.md:'))!.split(':')[1]
  expect(mentions.filter((mention) => !mention.endsWith(`:${expected}`))).toEqual([])
})
