import { expect } from 'vitest'
import { describeRules } from '../../../../test/rules.ts'

interface Change {
  readonly metadata?: object
  readonly spec?: object
  readonly version?: object
  readonly schema?: unknown
}

function definition({ metadata, spec, version, ...rest }: Change): object {
  const schema = 'schema' in rest ? rest.schema : { type: 'object' }
  const only = { name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: schema }, ...version }
  return {
    metadata: { name: 'wants.rules.example.com', ...metadata },
    spec: {
      group: 'rules.example.com',
      scope: 'Namespaced',
      names: { plural: 'wants', kind: 'Want' },
      versions: [only],
      ...spec,
    },
  }
}

const props = (properties: object): object => ({ type: 'object', properties })

/** Each row has a CRD validation rule, a change that violates it, and the expected error message. */
const rules: readonly (readonly [rule: string, wrong: Change, message: string])[] = [
  [
    'is called by its plural and its group',
    { metadata: { name: 'other.rules.example.com' } },
    'metadata.name: Invalid value: "other.rules.example.com": must be spec.names.plural+"."+spec.group',
  ],
  [
    "names the namespace of its conversion webhook's Service",
    {
      spec: {
        conversion: {
          strategy: 'Webhook',
          webhook: { conversionReviewVersions: ['v1'], clientConfig: { service: { name: 'a' } } },
        },
      },
    },
    'spec.conversion.webhookClientConfig.service.name: Required value',
  ],
  [
    'is of a group with a dot',
    { spec: { group: 'rules' }, metadata: { name: 'wants.rules' } },
    'spec.group: Invalid value: "rules": should be a domain with at least one dot',
  ],
  [
    'is of the cluster or of namespaces',
    { spec: { scope: 'Galaxy' } },
    'spec.scope: Unsupported value: "Galaxy": supported values: "Cluster", "Namespaced"',
  ],
  [
    'has a kind',
    { spec: { names: { plural: 'wants', singular: 'want', listKind: 'WantList' } } },
    'spec.names.kind: Required value',
  ],
  [
    'has a plural that can be in a path',
    { spec: { names: { plural: 'Wa_nts', kind: 'Want' } }, metadata: { name: 'Wa_nts.rules.example.com' } },
    "[metadata.name: Invalid value: \"Wa_nts.rules.example.com\": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character",
  ],
  [
    'calls lists otherwise than objects',
    { spec: { names: { plural: 'wants', kind: 'Want', listKind: 'Want' } } },
    'spec.names.listKind: Invalid value: "Want": kind and listKind may not be the same',
  ],
  [
    'has short names that can be typed',
    { spec: { names: { plural: 'wants', kind: 'Want', shortNames: ['W W'] } } },
    'spec.names.shortNames[0]: Invalid value: "W W": a DNS-1035 label must consist of lower case alphanumeric characters',
  ],
  [
    'has one version that is stored',
    { version: { storage: false } },
    '[spec.versions: Invalid value: [{"Name":"v1","Served":true,"Storage":false,"Deprecated":false,"DeprecationWarning":null,"Schema":null,"Subresources":null,"AdditionalPrinterColumns":null,"SelectableFields":null}]: must have exactly one version marked as storage version, status.storedVersions: Invalid value: null: must have at least one stored version]',
  ],
  [
    'has versions that can be in a path',
    { version: { name: 'V1' } },
    '[spec.versions[0].name: Invalid value: "V1": a DNS-1035 label must consist of lower case alphanumeric characters',
  ],
  ['has a schema', { schema: undefined }, 'spec.versions[0].schema.openAPIV3Schema: Required value'],
  [
    'has a schema of an object',
    { schema: { type: 'string' } },
    'spec.validation.openAPIV3Schema.type: Invalid value: "string": must be object at the root',
  ],
  [
    'says of every field what type it is',
    { schema: props({ a: {} }) },
    'spec.validation.openAPIV3Schema.properties[a].type: Required value: must not be empty for specified object fields',
  ],
  [
    'knows six types',
    { schema: props({ a: { type: 'text' } }) },
    'spec.validation.openAPIV3Schema.properties[a].type: Unsupported value: "text": supported values: "array", "boolean", "integer", "number", "object", "string"',
  ],
  [
    'says what is in a list',
    { schema: props({ a: { type: 'array' } }) },
    'spec.validation.openAPIV3Schema.properties[a].items: Required value: must be specified',
  ],
  [
    'says it once for all items',
    { schema: props({ a: { type: 'array', items: [{ type: 'string' }] } }) },
    'spec.validation.openAPIV3Schema.properties[a].items: Forbidden: items must be a schema object and not an array',
  ],
  [
    'has fields that are known or any, not both',
    {
      schema: props({
        a: { type: 'object', properties: { b: { type: 'string' } }, additionalProperties: { type: 'string' } },
      }),
    },
    'spec.validation.openAPIV3Schema.properties[a].additionalProperties: Forbidden: additionalProperties and properties are mutual exclusive',
  ],
  [
    'looks for unique items by sets',
    { schema: props({ a: { type: 'array', uniqueItems: true, items: { type: 'string' } } }) },
    'spec.validation.openAPIV3Schema.properties[a].uniqueItems: Forbidden: uniqueItems cannot be set to true since the runtime complexity becomes quadratic',
  ],
  [
    'refers to nothing',
    { schema: props({ a: { $ref: '#/definitions/x' } }) },
    'spec.validation.openAPIV3Schema.properties[a].$ref: Forbidden: $ref is not supported',
  ],
  [
    'says no types within its logic',
    { schema: props({ a: { type: 'string', allOf: [{ type: 'string' }] } }) },
    'spec.validation.openAPIV3Schema.properties[a].allOf[0].type: Forbidden: must be empty to be structural',
  ],
  [
    'has patterns that Go compiles',
    { schema: props({ a: { type: 'string', pattern: '(?=a)' } }) },
    'spec.validation.openAPIV3Schema.properties[a].pattern: Invalid value: "(?=a)": must be a valid regular expression, but isn\'t: error parsing regexp: invalid or unsupported Perl syntax: `(?=`',
  ],
  [
    'has defaults that are valid',
    { schema: props({ a: { type: 'integer', default: 'x' } }) },
    'spec.validation.openAPIV3Schema.properties[a].default: Invalid value: "string":  in body must be of type integer: "string"',
  ],
  [
    'has defaults without unknown fields',
    { schema: props({ a: { type: 'object', default: { b: 1 }, properties: {} } }) },
    'spec.validation.openAPIV3Schema.properties[a].default: Invalid value: {"b":1}: must not have unknown fields',
  ],
  [
    'limits metadata by name alone',
    { schema: props({ metadata: { type: 'object', properties: { labels: { type: 'object' } } } }) },
    'spec.validation.openAPIV3Schema.properties[metadata]: Forbidden: must not specify anything other than name and generateName, but metadata is implicitly specified',
  ],
  [
    'has maps of items that have the keys',
    {
      schema: props({
        a: {
          type: 'array',
          'x-kubernetes-list-type': 'map',
          items: { type: 'object', properties: { b: { type: 'string' } } },
        },
      }),
    },
    'spec.validation.openAPIV3Schema.properties[a].x-kubernetes-list-map-keys: Required value: must not be empty if x-kubernetes-list-type is map',
  ],
  [
    'wants such keys, or defaults for them',
    {
      schema: props({
        a: {
          type: 'array',
          'x-kubernetes-list-type': 'map',
          'x-kubernetes-list-map-keys': ['k'],
          items: { type: 'object', properties: { k: { type: 'string' } } },
        },
      }),
    },
    'spec.validation.openAPIV3Schema.properties[a].items.properties[k].default: Required value: this property is in x-kubernetes-list-map-keys, so it must have a default or be a required property',
  ],
  [
    'knows three types of lists',
    { schema: props({ a: { type: 'array', 'x-kubernetes-list-type': 'bag', items: { type: 'string' } } }) },
    'spec.validation.openAPIV3Schema.properties[a].x-kubernetes-list-type: Unsupported value: "bag": supported values: "atomic", "set", "map"',
  ],
  [
    'keeps unknown fields by extension',
    { spec: { preserveUnknownFields: true } },
    'spec.preserveUnknownFields: Invalid value: true: cannot set to true, set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema instead',
  ],
  [
    'has rules that compile',
    { schema: props({ a: { type: 'string', 'x-kubernetes-validations': [{ rule: 'self > 1' }] } }) },
    'spec.validation.openAPIV3Schema.properties[a].x-kubernetes-validations[0].rule: Invalid value: {"Rule":"self \\u003e 1","Message":"","MessageExpression":"","Reason":null,"FieldPath":"","OptionalOldSelf":null}: compilation failed: ERROR: <input>:1:6: found no matching overload for \'_>_\' applied to \'(string, int)\'\n | self > 1\n | .....^',
  ],
  [
    'has rules',
    { schema: props({ a: { type: 'string', 'x-kubernetes-validations': [{ rule: '' }] } }) },
    'spec.validation.openAPIV3Schema.properties[a].x-kubernetes-validations[0].rule: Required value: rule is not specified',
  ],
  [
    'has rules that are cheap enough',
    {
      schema: props({
        a: {
          type: 'array',
          items: { type: 'string' },
          'x-kubernetes-validations': [{ rule: 'self.all(x, self.all(y, x == y))' }],
        },
      }),
    },
    '[spec.validation.openAPIV3Schema.properties[a].x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)',
  ],
  [
    'has messages of one line',
    { schema: props({ a: { type: 'string', 'x-kubernetes-validations': [{ rule: 'true', message: 'a\nb' }] } }) },
    'spec.validation.openAPIV3Schema.properties[a].x-kubernetes-validations[0].message: Invalid value: "a\\nb": must not contain line breaks',
  ],
  [
    'knows the reasons of rules',
    { schema: props({ a: { type: 'string', 'x-kubernetes-validations': [{ rule: 'true', reason: 'Because' }] } }) },
    'spec.validation.openAPIV3Schema.properties[a].x-kubernetes-validations[0].reason: Unsupported value: "Because": supported values: "FieldValueDuplicate", "FieldValueForbidden", "FieldValueInvalid", "FieldValueRequired"',
  ],
  [
    'has columns with a path',
    { version: { additionalPrinterColumns: [{ name: 'A', type: 'string' }] } },
    'spec.additionalPrinterColumns[0].JSONPath: Required value',
  ],
  [
    'knows the types of columns',
    { version: { additionalPrinterColumns: [{ name: 'A', type: 'text', jsonPath: '.a' }] } },
    'spec.additionalPrinterColumns[0].type: Invalid value: "text": must be one of boolean,date,integer,number,string',
  ],
  [
    'scales by a field of the spec',
    { version: { subresources: { scale: { specReplicasPath: '.replicas', statusReplicasPath: '.status.replicas' } } } },
    'spec.subresources.scale.specReplicasPath: Invalid value: ".replicas": should be a json path under .spec',
  ],
  [
    'selects by fields that are there',
    { version: { selectableFields: [{ jsonPath: '.spec.nope' }] } },
    'spec.selectableFields[0].jsonPath: Invalid value: ".spec.nope": is an invalid path: does not refer to a valid field',
  ],
  [
    'selects by scalars',
    { schema: props({ spec: { type: 'object' } }), version: { selectableFields: [{ jsonPath: '.spec' }] } },
    'spec.selectableFields[0].jsonPath: Invalid value: ".spec": must point to a field of type string, boolean or integer. Enum string fields and strings with formats are allowed.',
  ],
  [
    'converts by nothing or a webhook',
    { spec: { conversion: { strategy: 'Magic' } } },
    'spec.conversion.strategy: Unsupported value: "Magic": supported values: "None", "Webhook"',
  ],
  [
    'says which webhook',
    { spec: { conversion: { strategy: 'Webhook' } } },
    '[spec.conversion.webhookClientConfig: Required value: required when strategy is set to Webhook, spec.conversion.conversionReviewVersions: Required value]',
  ],
  [
    'warns only of deprecated versions',
    { version: { deprecationWarning: 'old' } },
    'spec.versions[0].deprecationWarning: Invalid value: "old": can only be set for deprecated versions',
  ],
  [
    'is approved where its group is of Kubernetes',
    { spec: { group: 'rules.k8s.io' }, metadata: { name: 'wants.rules.k8s.io' } },
    'metadata.annotations[api-approved.kubernetes.io]: Required value: protected groups must have approval annotation "api-approved.kubernetes.io", see https://github.com/kubernetes/enhancements/pull/1111',
  ],
]

describeRules(
  'a definition',
  rules.map(([rule, wrong, message]) => ({
    rule,
    when: ['POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions?dryRun=All', definition(wrong)],
    answer: { status: 422, message: expect.stringContaining(message) as string },
  })),
)
