import { runInNewContext } from 'node:vm'
import { expect, it } from 'vitest'
import { SampleOutput } from './sample-output.ts'

it.each([
  ["console.log({ a: 'b' }) // { a: 'b' }", []],
  ['console.log(404) // 404: the cache is stale', []],
  ["console.log('http://a\\n') // http://a", []],
  ['for (const n of [1, 2]) console.log(n) // 1, 2', []],
  ['\nconsole.log(undefined) // blue', ['Line 8 printed "undefined", but its comment is: blue']],
  ['console.log(40) // 404', ['Line 7 printed "40", but its comment is: 404']],
  ['if (false) console.log(1) // 1', ['Line 7 never ran, but its comment is: 1']],
])('compares the output of %j with its comment', (code, mismatches) => {
  const output = new SampleOutput(code, 7, 'output.record')
  runInNewContext(output.code, { output })
  expect(output.mismatches()).toEqual(mismatches)
})
