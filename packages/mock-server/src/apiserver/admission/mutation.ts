import type { KubeObject } from '@freshread/core'
import { isErrorNamed, isStackOverflow, messageOf } from '@freshread/core/apiserver'
import { storedExpressions } from '../../lib/cel/environment.ts'
import { listType } from '../../lib/cel/types.ts'
import { ObjectValue, type CelList, type Value } from '../../lib/cel/values.ts'
import { ExpressionCompiler, type Expression } from '../expressions/compiler.ts'
import { evaluateAll, OutOfBudget, REQUEST_BUDGET, type Inputs } from '../expressions/evaluation.ts'
import { jsonOf } from '../expressions/json-value.ts'
import { appliedType, operationType, typeNameErrors } from '../expressions/patch-types.ts'
import { patchJson, TestFailed } from '../patch/json-patch.ts'
import { mergeConfiguration } from '../patch/managed-fields/index.ts'
import { fieldsAt, listAt, stringAt } from '../resources/fields.ts'
import type { Resource } from '../resources/resource.ts'
import { schemaOfKind } from '../../lib/schema/built-in.ts'
import type { SchemaNode } from '../../lib/schema/schema-node.ts'
import { groupVersion } from '../resources/group-version.ts'
import { compileConditions, conditionsHold, type Condition } from './conditions.ts'

/** Thrown when a mutation cannot be evaluated or applied. */
export class MutationError extends Error {}

interface Mutation {
  readonly type: string
  readonly expression: Expression
}

/** A MutatingAdmissionPolicy, compiled (`apiserver: pkg/admission/plugin/policy/mutating: compilation.go`). */
export class CompiledMutations {
  readonly #conditions: readonly Condition[]
  readonly #variables: ReadonlyMap<string, Expression>
  readonly mutations: readonly Mutation[]

  constructor(policy: KubeObject) {
    const spec = fieldsAt(policy, 'spec')
    const compiler = new ExpressionCompiler({ params: fieldsAt(spec, 'paramKind') !== undefined, composed: true })
    const environment = storedExpressions
    this.#variables = new Map(
      listAt(spec, 'variables').map((variable) => {
        const name = stringAt(variable, 'name')
        return [name, compiler.addVariable(name, stringAt(variable, 'expression'), environment)]
      }),
    )
    this.#conditions = compileConditions(listAt(spec, 'matchConditions'), compiler)
    this.mutations = listAt(spec, 'mutations').map((mutation) => {
      const type = stringAt(mutation, 'patchType')
      const applied = type === 'ApplyConfiguration'
      const text = stringAt(fieldsAt(mutation, applied ? 'applyConfiguration' : 'jsonPatch'), 'expression')
      const returns = [applied ? appliedType : listType(operationType)]
      return { type, expression: compiler.compile(text, { environment, returns, patches: true }) }
    })
  }

  /** Evaluates the policy's `matchConditions`. */
  matches(values: ReadonlyMap<string, Value>): ReturnType<typeof conditionsHold> {
    return conditionsHold(this.#conditions, this.#inputs(values))
  }

  /**
   * Applies one mutation to `object`, and returns the result. `object` must be in the API version of `resource`.
   *
   * @throws {@link MutationError}
   */
  mutate(
    { type, expression }: Mutation,
    { object, resource, values }: { object: KubeObject; resource: Resource; values: ReadonlyMap<string, Value> },
  ): unknown {
    const value = evaluate(expression, this.#inputs(values))
    return type === 'ApplyConfiguration' ? applied(value, object, resource) : patched(value as CelList, object)
  }

  #inputs(values: ReadonlyMap<string, Value>): Inputs {
    return { values, variables: this.#variables }
  }
}

function evaluate(expression: Expression, inputs: Inputs): Value {
  // Upstream reports a mutation's compile error without the "compilation error" prefix.
  if (expression.program === undefined) throw new MutationError(expression.error)
  try {
    const [outcome] = evaluateAll([expression], inputs, REQUEST_BUDGET).outcomes
    if (outcome!.error !== undefined) throw new MutationError(outcome!.error)
    return outcome!.value
  } catch (error) {
    throw error instanceof OutOfBudget ? new MutationError(error.message) : error
  }
}

function applied(value: Value, object: KubeObject, resource: Resource): unknown {
  checkTypeNames(value)
  const { apiVersion, kind } = object
  try {
    const configuration = { ...(jsonOf(value) as object), apiVersion, kind }
    return mergeConfiguration(object, configuration, schemaOf(object, resource))
  } catch (error) {
    if (isErrorNamed(error, 'RangeError') || isStackOverflow(error)) throw error
    throw new MutationError(`error applying patch: ${messageOf(error)}`)
  }
}

/**
 * Returns the schema of the object's kind. The kind must be the resource's own, or belong to the same group and version.
 * Otherwise this function throws, as upstream does. For example, it throws for a Scale or an Eviction.
 */
function schemaOf({ apiVersion = '', kind = '' }: KubeObject, resource: Resource): SchemaNode | undefined {
  if (kind === resource.kind) return resource.schema
  const schema =
    apiVersion === groupVersion(resource) ? schemaOfKind(resource.group, resource.version, kind) : undefined
  if (schema !== undefined) return schema
  // Go prints the slash even for the core group, whose name is empty.
  const printed = apiVersion.includes('/') ? apiVersion : `/${apiVersion}`
  throw new Error(`failed to convert patch object to typed object: no corresponding type for ${printed}, Kind=${kind}`)
}

function patched(operations: CelList, object: KubeObject): unknown {
  const made = [...operations].map((operation) => {
    const value = (operation as ObjectValue).find('value')
    if (value instanceof ObjectValue) checkTypeNames(value)
    try {
      return jsonOf(operation) as Readonly<Record<string, unknown>>
    } catch (error) {
      const text = 'JSONPath valueExpression evaluated to a type that could not marshal to JSON'
      throw new MutationError(`${text}: ${messageOf(error)}`)
    }
  })
  try {
    return patchJson(object, made)
  } catch (error) {
    // A failed `test` operation is not an error. It leaves the object unchanged.
    if (error instanceof TestFailed) return object
    throw new MutationError(`JSON Patch: ${messageOf(error)}`)
  }
}

function checkTypeNames(value: Value): void {
  const errors = typeNameErrors(value, (value as ObjectValue).type)
  if (errors.length > 0) throw new MutationError(`type mismatch: ${errors.join('\n')}`)
}
