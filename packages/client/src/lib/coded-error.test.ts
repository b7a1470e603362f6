// The compiler checks the literals that reach `codedError`. This also finds codes that are set otherwise, and unused ones.
import { readFileSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'

const SOURCE = join(import.meta.dirname, '..')
const LIST = join('lib', 'coded-error.ts')
/** The first argument of `codedError`, or the value of a property, field or variable named `code`. */
const SETS_CODE = /codedError\(\s*([^,]+),|\bcode(?:: \w+)?(?::| =| \?\?=) ([^,\n]+)/g

const read = (file: string): string => readFileSync(join(SOURCE, file), 'utf8').replaceAll(/\/\*[^]*?\*\//g, '')
const codesIn = (text: string): string[] =>
  [...text.matchAll(/(?<!== )['"`]([A-Z][A-Z\d_]+)['"`]/g)].map(([, code]) => code!)

it('ErrorCode lists exactly the codes that the source sets', () => {
  const files = readdirSync(SOURCE, { recursive: true, encoding: 'utf8' })
  const used = files
    .filter((file) => /(?<!\.test|\.generated)\.ts$/.test(file) && file !== LIST)
    .flatMap((file) => [...read(file).matchAll(SETS_CODE)])
    .flatMap(([, argument, value]) => codesIn(argument ?? value!))
    // These are axios's, and appear only on its own errors.
    .filter((code) => !['ERR_BAD_REQUEST', 'ERR_BAD_RESPONSE', 'ECONNABORTED'].includes(code))
  expect(new Set(codesIn(read(LIST)))).toEqual(new Set(used))
})
