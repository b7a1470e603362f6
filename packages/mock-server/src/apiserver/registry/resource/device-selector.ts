import { forbidden, internalFieldError, invalid, type FieldError } from '@freshread/core/apiserver'
import { compileExpression } from '../../../lib/cel/compile.ts'
import { estimateCost } from '../../../lib/cel/cost.ts'
import { structTypes, type DeclField, type DeclType } from '../../../lib/cel/decl-type.ts'
import { environmentFor } from '../../../lib/cel/environment.ts'
import {
  anyType,
  boolType,
  dynType,
  mapType,
  stringType,
  structType,
  typeText,
  type CelType,
} from '../../../lib/cel/types.ts'
import { sameType } from '../../../lib/cel/unify.ts'
import { capabilities } from '../../../lib/validation/capabilities.ts'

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

/**
 * The CEL cost estimator looks up fields by name to find the maximum size of a value such as
 * `device.attributes["example.com"].model`. Drivers choose their own attribute names, so this map returns the attribute
 * type for any name.
 */
class EveryAttribute extends Map<string, DeclField> {
  readonly #type: DeclType

  constructor(type: DeclType) {
    super()
    this.#type = type
  }

  override get(): DeclField {
    return { type: this.#type, required: false }
  }
}

/** The types with which a selector is compiled and its cost is estimated. */
interface SelectorTypes {
  readonly attributeType: CelType
  readonly variables: ReadonlyMap<string, CelType>
  readonly structs: ReadonlyMap<string, DeclType>
  readonly measured: DeclType
}

function selectorTypes(attributeType: CelType): SelectorTypes {
  const attribute = scalar(attributeType, MAX_VALUE)
  const attributesOfDomain = mapOf(MAX_ID, attribute)
  const device = deviceWith(attributesOfDomain)
  return {
    attributeType,
    variables: new Map([['device', device.celType]]),
    structs: structTypes(device),
    measured: deviceWith({ ...attributesOfDomain, fields: new EveryAttribute(attribute) }),
  }
}

const withSingleValues = selectorTypes(anyType)
const withLists = selectorTypes(dynType)

/** Validates a selector's CEL expression: it must compile, return a bool and stay within the cost limit. */
export function validateSelectorExpression(path: string, text: string): FieldError[] {
  const { attributeType, variables, structs, measured } = capabilities().enabled('DRAListTypeAttributes')
    ? withLists
    : withSingleValues
  const environment = { functions: environmentFor(text).functions, bindings: true }
  const compiled = compileExpression(text, { environment, variables, structs })
  if (compiled.issues !== undefined) return [invalid(path, text, `compilation failed: ${compiled.issues}`)]
  const { checked, outputType, program, instantiation } = compiled
  if (!sameType(outputType, boolType) && !sameType(outputType, attributeType)) {
    return [invalid(path, text, `must evaluate to bool or the unknown type, not ${typeText(outputType)}`)]
  }
  if (program === undefined) return [internalFieldError(path, `program instantiation failed: ${instantiation}`)]
  return estimateCost(checked, measured).max > MAX_COST ? [forbidden(path, 'too complex, exceeds cost limit')] : []
}
