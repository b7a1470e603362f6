import { describe, expect, it } from 'vitest'
import { builtInResources } from '../registry/catalogue.ts'
import recorded from './recorded-warnings.json' with { type: 'json' }
import { typeWarnings } from './type-warnings.ts'

describe('what the type checker of a real server says of policies', () => {
  const resources = builtInResources()

  it.each(recorded.map(({ spec, warnings }) => [spec.validations[0]!.expression, spec, warnings] as const))(
    '%s',
    (_first, spec, warnings) => {
      expect(typeWarnings({ spec }, resources)).toEqual(warnings ?? [])
    },
  )
})
