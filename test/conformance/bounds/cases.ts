import { crdCases } from './crd-cases.ts'
import { fieldCases } from './field-cases.ts'
import { patchCases } from './patch-cases.ts'
import { queryCases } from './query-cases.ts'
import type { Case } from './request.ts'
import { textCases } from './text-cases.ts'

/** Returns a test case for every part of a request that a client can make large. */
export function allCases(): readonly Case[] {
  return [...textCases(), ...patchCases(), ...queryCases(), ...crdCases(), ...fieldCases()]
}
