// CRD manifests often have incomplete fields that kustomize, Helm or a CA injector fills in later, and these would fail
// validation. Fields that cannot affect a generated type are therefore removed first. All other fields stay, so that a
// misspelt or misplaced schema is still reported.
import type { KubeObject } from '@freshread/core'

type Fields = Record<string, unknown>

/**
 * This annotation is added to every CRD, because validation requires it in k8s.io groups. A manifest may lack the
 * annotation until a release script adds it.
 */
const APPROVAL = { 'api-approved.kubernetes.io': 'unapproved' }

const VERSION_FIELDS = [
  'additionalPrinterColumns',
  'deprecated',
  'deprecationWarning',
  'selectableFields',
  'subresources',
]

/**
 * Returns a copy of a CRD without the fields that do not affect types. The input is not validated yet, so it may be
 * malformed.
 */
export function withoutUnusedFields(crd: KubeObject): KubeObject {
  const trimVersion = (version: unknown): unknown =>
    edit(version, VERSION_FIELDS, { schema: (schema) => edit(schema, [], { openAPIV3Schema: withoutRules }) })
  return edit(crd, ['status'], {
    metadata: () => ({ name: crd.metadata?.name, annotations: APPROVAL }),
    spec: (spec) =>
      edit(spec, ['conversion'], {
        names: (names) => edit(names, ['categories', 'shortNames']),
        versions: (versions) => (Array.isArray(versions) ? versions.map(trimVersion) : versions),
      }),
  }) as KubeObject
}

/**
 * Removes CEL rules and patterns from a schema. They do not affect types, and a rule that was written for another
 * Kubernetes version could fail validation here.
 */
function withoutRules(schema: unknown): unknown {
  return edit(schema, ['x-kubernetes-validations', 'pattern'], {
    additionalProperties: withoutRules,
    items: withoutRules,
    properties: (properties) =>
      isFields(properties)
        ? Object.fromEntries(Object.entries(properties).map(([name, field]) => [name, withoutRules(field)]))
        : properties,
  })
}

/**
 * Copies an object, omitting some fields and converting others. A value that is not an object is returned unchanged, so
 * that CRD validation can reject it later.
 */
function edit(
  value: unknown,
  omitted: readonly string[],
  converters: Readonly<Record<string, (field: unknown) => unknown>> = {},
): unknown {
  if (!isFields(value)) return value
  const copy = Object.fromEntries(Object.entries(value).filter(([name]) => !omitted.includes(name)))
  for (const [name, convert] of Object.entries(converters)) if (name in copy) copy[name] = convert(copy[name])
  return copy
}

function isFields(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}
