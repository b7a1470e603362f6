import { describe, expect, it } from 'vitest'
import { builtInResources } from '../registry/catalogue.ts'
import recorded from '../../../test/fixtures/recorded-expression-warnings.json' with { type: 'json' }
import { typeWarnings } from './type-warnings.ts'

describe('policy type warnings recorded from a real server', () => {
  const resources = builtInResources()

  it.each(recorded.map(({ spec, warnings }) => [spec.validations[0]!.expression, spec, warnings] as const))(
    '%s',
    (_first, spec, warnings) => {
      expect(typeWarnings({ spec }, resources)).toEqual(warnings ?? [])
    },
  )
})
