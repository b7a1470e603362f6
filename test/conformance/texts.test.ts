import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { answerTexts, type TextCase } from './engine/texts.ts'
import { inProcessTarget } from './in-process.ts'

it('returns the same bytes as a real kube-apiserver', async () => {
  const cases = JSON.parse(readFileSync(new URL('recorded-texts.json', import.meta.url), 'utf8')) as TextCase[]
  await using target = await inProcessTarget({})
  expect(await answerTexts(cases, target.base, target.fetch)).toEqual(cases)
})
