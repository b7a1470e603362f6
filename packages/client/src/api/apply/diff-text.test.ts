import { applyPatch, parsePatch } from 'diff'
import { expect, it } from 'vitest'
import { configMap } from '../../../test/support/clusters/deploy-setup.ts'
import { unifiedDiff } from './diff-text.ts'

const lines = Array.from({ length: 3000 }, (_, index) => `line ${index}\n`)
const file = (content: string[]) => configMap('a', {}, { file: content.join('') })
const yamlOf = (object: object | undefined) => (object ? applyPatch('', unifiedDiff('a', undefined, object)) : '')

it.each([
  ['moved', file(lines), file([...lines.slice(1500), ...lines.slice(0, 1500)])],
  ['repeated', file(lines), file([...lines, ...lines])],
  ['created', undefined, file(lines)],
  ['deleted', file(lines), undefined],
])('returns one valid hunk if thousands of lines are %s', (_, before, after) => {
  const diff = unifiedDiff('a', before, after)
  expect(parsePatch(diff)[0]!.hunks).toHaveLength(1)
  expect(applyPatch(yamlOf(before) as string, diff)).toBe(yamlOf(after))
})

it('returns a hunk for each of a few changes in a large object', () => {
  const diff = unifiedDiff('a', file(lines), file(lines.with(10, 'a\n').with(2900, 'b\n')))
  expect(parsePatch(diff)[0]!.hunks).toHaveLength(2)
})
