import { forbidden, internalFieldError, invalid, type FieldError } from '@freshread/core/apiserver'
import { compileExpression } from '../../../lib/cel/compile.ts'
import { estimateCost } from '../../../lib/cel/cost.ts'
import { structTypes, type DeclField, type DeclType } from '../../../lib/cel/decl-type.ts'
import { newExpressions, type Environment } from '../../../lib/cel/environment.ts'
import { anyType, boolType, mapType, stringType, structType, typeText, type CelType } from '../../../lib/cel/types.ts'
import { sameType } from '../../../lib/cel/unify.ts'

/*
 * Compiles CEL device selectors (`dynamic-resource-allocation: cel/compile.go`). The limits come from
 * `api/resource/v1: types.go`.
 */

const MAX_COST = 1_000_000n
const MAX_DRIVER = 63
const MAX_DOMAIN = 63
const MAX_ID = 32
const MAX_VALUE = 64
/** The maximum number of attributes and capacities of one device, combined. */
const MAX_ENTRIES = 32

function scalar(celType: CelType, maxElements: number): DeclType {
  return { celType, maxElements, fields: undefined, keyType: undefined, elemType: undefined, minSerializedSize: 0 }
}

function mapOf(keyLength: number, elemType: DeclType): DeclType {
  const celType = mapType(stringType, elemType.celType)
  return { ...scalar(celType, MAX_ENTRIES), keyType: scalar(stringType, keyLength), elemType }
}

/** The CEL type of the `device` variable, with the size limits used for cost estimation. */
function deviceWith(attributes: DeclType): DeclType {
  const capacity = mapOf(MAX_DOMAIN, mapOf(MAX_ID, scalar(structType('kubernetes.Quantity'), 0)))
  const fields = {
    driver: scalar(stringType, MAX_DRIVER),
    attributes: mapOf(MAX_DOMAIN, attributes),
    capacity,
    allowMultipleAllocations: scalar(boolType, 1),
  }
  return {
    ...scalar(structType('kubernetes.DRADevice'), 0),
    fields: new Map(Object.entries(fields).map(([name, type]) => [name, { type, required: true }])),
  }
}

const attribute = scalar(anyType, MAX_VALUE)
const attributesOfDomain = mapOf(MAX_ID, attribute)
const device = deviceWith(attributesOfDomain)
const structs = structTypes(device)
const environment: Environment = {
  get functions() {
    return newExpressions.functions
  },
  bindings: true,
}
const variables = new Map([['device', device.celType]])

/**
 * The CEL cost estimator looks up fields by name to find the maximum size of a value such as
 * `device.attributes["example.com"].model`. Drivers choose their own attribute names, so this map returns the attribute
 * type for any name.
 */
class EveryAttribute extends Map<string, DeclField> {
  override get(): DeclField {
    return { type: attribute, required: false }
  }
}
const measured = deviceWith({ ...attributesOfDomain, fields: new EveryAttribute() })

/** Validates a selector's CEL expression: it must compile, return a bool and stay within the cost limit. */
export function validateSelectorExpression(path: string, text: string): FieldError[] {
  const compiled = compileExpression(text, { environment, variables, structs })
  if (compiled.issues !== undefined) return [invalid(path, text, `compilation failed: ${compiled.issues}`)]
  const { checked, outputType, program, instantiation } = compiled
  if (!sameType(outputType, boolType) && !sameType(outputType, anyType)) {
    return [invalid(path, text, `must evaluate to bool or the unknown type, not ${typeText(outputType)}`)]
  }
  if (program === undefined) return [internalFieldError(path, `program instantiation failed: ${instantiation}`)]
  return estimateCost(checked, measured).max > MAX_COST ? [forbidden(path, 'too complex, exceeds cost limit')] : []
}
