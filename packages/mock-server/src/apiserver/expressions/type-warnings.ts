import { storedExpressions } from '../../lib/cel/environment.ts'
import { assignTypeNames, type DeclType } from '../../lib/cel/decl-type.ts'
import { schemaDeclType } from '../apiextensions/rules/schema-type.ts'
import type { JsonSchemaProps } from '../apiextensions/types.ts'
import { fieldsAt, listAt, stringAt, stringsAt, type Fields } from '../resources/fields.ts'
import type { Resource } from '../resources/resource.ts'
import type { SchemaNode } from '../../lib/schema/schema-node.ts'
import { ExpressionCompiler } from './compiler.ts'
import { groupVersion } from '../resources/group-version.ts'

/** A type-checking warning for an expression of a policy (`admissionregistration/v1: ExpressionWarning`). */
export interface ExpressionWarning {
  readonly fieldRef: string
  readonly warning: string
}

/** The maximum number of kinds to type-check for one rule of a policy. */
const MAX_KINDS = 10

/**
 * Type-checks the expressions of a ValidatingAdmissionPolicy against the kinds that it matches
 * (`apiserver: pkg/admission/plugin/policy/validating: typechecking.go`). Type errors are only warnings, and never make
 * the policy invalid.
 *
 * @param resources all served resources
 * @param unique a suffix that makes the generated type names unique
 */
export function typeWarnings(policy: Fields, resources: readonly Resource[], unique = ''): ExpressionWarning[] {
  const spec = fieldsAt(policy, 'spec')
  const paramKind = fieldsAt(spec, 'paramKind')
  const params = paramKind && resources.find((resource) => isOfKind(resource, paramKind))
  const paramsType = params && declType(params, unique)
  const compilers = kindsOf(spec, resources).map((resource) => {
    const types = { object: declType(resource, unique), params: paramsType }
    const compiler = new ExpressionCompiler({ params: paramKind !== undefined, composed: true, types })
    for (const variable of listAt(spec, 'variables'))
      compiler.addVariable(stringAt(variable, 'name'), stringAt(variable, 'expression'), storedExpressions)
    return { kind: `${resource.group}/${resource.version}, Kind=${resource.kind}`, compiler }
  })
  return listAt(spec, 'validations').flatMap((validation, i) =>
    ['expression', 'messageExpression'].flatMap((field) => {
      const text = stringAt(validation, field)
      if (text === '' && field === 'messageExpression') return []
      const warnings = compilers.flatMap(({ kind, compiler }) => {
        const issues = compiler.issues(text, storedExpressions)
        return issues === undefined ? [] : [`${kind}: ${issues}\n`]
      })
      return warnings.length === 0
        ? []
        : [{ fieldRef: `spec.validations[${i}].${field}`, warning: warnings.join('\n') }]
    }),
  )
}

function isOfKind({ group, version, kind }: Resource, paramKind: Fields): boolean {
  const apiVersion = groupVersion({ group, version })
  return stringAt(paramKind, 'apiVersion') === apiVersion && stringAt(paramKind, 'kind') === kind
}

/** Returns the sorted kinds that the policy's rules name without a wildcard. */
function kindsOf(spec: Fields | undefined, resources: readonly Resource[]): Resource[] {
  const found = new Map<string, Resource>()
  for (const rule of listAt(fieldsAt(spec, 'matchConstraints'), 'resourceRules')) {
    const [groups, versions, names] = ['apiGroups', 'apiVersions', 'resources'].map((field) =>
      stringsAt(rule, field).toSorted(),
    )
    if ([...groups!, ...versions!].some((name) => name.includes('*'))) continue
    const matching = groups!.flatMap((group) =>
      versions!.flatMap((version) =>
        names!.flatMap((name) => resources.filter((resource) => isNamed(resource, group, version, name))),
      ),
    )
    const kinds = matching.slice(0, MAX_KINDS)
    for (const resource of kinds) found.set(`${resource.group}\0${resource.version}\0${resource.kind}`, resource)
    if (kinds.length === MAX_KINDS) break
  }
  return [...found].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, resource]) => resource)
}

/** Matches a resource as a RESTMapper does, where an empty group matches any group. */
function isNamed(resource: Resource, group: string, version: string, given: string): boolean {
  const name = given.toLowerCase()
  return (
    (group === '' || resource.group === group) &&
    resource.version === version &&
    (resource.resource === name || resource.singular === name)
  )
}

function declType({ kind, schema }: Resource, unique: string): DeclType | undefined {
  const type = schema && schemaDeclType(plainSchema(schema, []), true)
  return type && assignTypeNames(type, kind + unique)
}

/**
 * Inlines the references of a schema. A recursive reference becomes an object without fields
 * (`pkg/cel/openapi/resolver: refs.go`).
 */
function plainSchema(node: SchemaNode, around: readonly string[]): JsonSchemaProps {
  const { ref, type, format, items, additionalProperties, properties, intOrString, embeddedResource } = node
  if (ref !== undefined && around.includes(ref)) return { type: 'object' }
  const inside = ref === undefined ? around : [...around, ref]
  return {
    ...(type && { type }),
    ...(format && { format }),
    ...(intOrString && { 'x-kubernetes-int-or-string': true }),
    ...(embeddedResource && { 'x-kubernetes-embedded-resource': true }),
    ...(items && { items: plainSchema(items, inside) }),
    ...(additionalProperties && { additionalProperties: plainSchema(additionalProperties, inside) }),
    ...(properties.size > 0 && {
      properties: Object.fromEntries([...properties].map(([name, field]) => [name, plainSchema(field, inside)])),
    }),
  }
}
