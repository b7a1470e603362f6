import { definitionCases } from './definition-cases.ts'
import { fieldCases } from './field-cases.ts'
import { patchCases } from './patch-cases.ts'
import { queryCases } from './query-cases.ts'
import type { Case } from './request.ts'
import { textCases } from './text-cases.ts'

/** Everything that a client may make large. */
export function allCases(): readonly Case[] {
  return [...textCases(), ...patchCases(), ...queryCases(), ...definitionCases(), ...fieldCases()]
}
