import { spawnSync } from 'node:child_process'
import { devNull } from 'node:os'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { externalTool } from '../../../../../test/support/external-tool.ts'
import { sample } from '../../../../../test/support/sample.ts'
import { formatManifests, parseManifests } from '../../yaml.ts'

const kubectl = externalTool('kubectl')

const joined = (parts: readonly string[], maxLength: number) =>
  fc.array(fc.constantFrom(...parts), { maxLength }).map((some) => some.join(''))
const WORDS = 'y N on Off no ~ null NULL true << = .inf -.Inf .NaN --- ... %YAML 2001-1-1 12:30 __proto__'.split(' ')
const SPACES = [' ', '  ', '\t', '\n', '\n', '\n\n']
const UNUSUAL = [...'\0\x1b\r\x7f\x85\x9f\xa0\u2028\u2029\ufeff\uffff', '😀']
const LONG = 'a line that is long enough for the printer to fold it'
const strings = fc.oneof(
  joined([...'0018_.+-eEF:', '0x', '0X', '0o', '0O', '0b', '0B'], 5),
  joined([...WORDS, ...SPACES, ...'#:-?[]{},&*!|>\'"%@`\\a'], 4),
  joined([...SPACES, 'a', '#', '---', LONG], 8),
  joined([...SPACES, ...UNUSUAL, '\\', '"', LONG], 8),
  joined([...SPACES, '\r', '\\', LONG, '😀'.repeat(300), 'k'.repeat(1020)], 5),
  fc.string({ unit: 'binary' }),
)
const numbers = fc.oneof(fc.maxSafeInteger(), fc.double({ noNaN: true, noDefaultInfinity: true }))
const { map } = fc.letrec((tie) => ({
  value: fc.oneof(
    { maxDepth: 3 },
    { arbitrary: strings, weight: 6 },
    numbers,
    fc.constantFrom(true, false, null),
    fc.array(tie('value'), { maxLength: 3, size: 'max' }),
    tie('map'),
  ),
  map: fc.dictionary(strings, tie('value'), { maxKeys: 4, size: 'max' }),
}))
const widgets = map.map((fields) =>
  JSON.parse(JSON.stringify({ apiVersion: 'example.com/v1', kind: 'Widget', metadata: { name: 'a' }, ...fields })),
)

it('parseManifests reads any printed objects back unchanged', async () => {
  await fc.assert(
    fc.property(fc.array(widgets, { maxLength: 2 }), (objects) => {
      expect(parseManifests(formatManifests(objects))).toEqual(objects)
    }),
    { seed: 1, numRuns: 3000 },
  )
})

it.skipIf(!kubectl)('kubectl reads any printed objects back unchanged', () => {
  // One process reads all samples, because starting kubectl takes far longer than parsing.
  const objects = sample(widgets, { seed: 2, numRuns: 3000 })
  const args = ['patch', '--local', '--type=merge', '-p', '{}', '-f', '-', '-o', 'jsonpath={@}{"\\n"}']
  const { stdout, stderr, status } = spawnSync(kubectl!, args, {
    input: formatManifests(objects),
    encoding: 'utf8',
    maxBuffer: Infinity,
    env: { ...process.env, KUBECONFIG: devNull },
  })
  expect(status === 0 ? '' : stderr).toBe('')
  const lines = stdout.trim().split('\n')
  expect(lines).toHaveLength(objects.length)
  for (const [index, line] of lines.entries()) expect(JSON.parse(line)).toEqual(objects[index])
})
