import { describe, expect, it } from 'vitest'
import recorded from '../../../../test/fixtures/recorded-cel-values.json' with { type: 'json' }
import { extensionFunctions } from './extensions.ts'
import { kubernetesFunctions } from './kubernetes.ts'
import { standardFunctions } from './standard.ts'

const expressions = Object.keys(recorded.expressions)
const functions = [...standardFunctions, ...extensionFunctions, ...kubernetesFunctions].map(({ name }) => name)
const named = new Set(functions.filter((name) => /^[a-z.]+$/i.test(name)))

/**
 * `apiserver/apiextensions/rules/evaluator.test.ts` checks the functions' results. To add a case, see
 * `test/conformance/oracle/README.md`.
 */
describe('functions of CEL', () => {
  it.each([...named])('%s is covered by a recording from a real server', (name) => {
    const call = new RegExp(`(?<![a-z])${name.replaceAll('.', '\\.')}\\(`, 'i')
    expect(expressions.some((expression) => call.test(expression))).toBe(true)
  })
})
