import { joined, repeated } from './fill.ts'
import type { Case, SentRequest } from './request.ts'

const json = { 'content-type': 'application/json' }
const definitions = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions'
const widgets = '/apis/example.com/v1/namespaces/default/widgets'

/** Returns the JSON of a CRD that validates `spec` against `schema`, a JSON string. */
function definition(schema: string, more = ''): string {
  const names = { plural: 'widgets', singular: 'widget', kind: 'Widget', listKind: 'WidgetList' }
  const properties = `{"spec":${schema}}`
  return `{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"name":"widgets.example.com"},"spec":{"group":"example.com","scope":"Namespaced","names":${JSON.stringify(names)},"versions":[{"name":"v1","served":true,"storage":true,"schema":{"openAPIV3Schema":{"type":"object","properties":${properties}}}${more}}]}}`
}

const post = (path: string, body: string): SentRequest => ({ method: 'POST', path, headers: json, body })
const widget = (spec: string): SentRequest =>
  post(widgets, `{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"name":"a"},"spec":${spec}}`)

/** CEL expressions that are long, deeply nested or expensive. */
const EXPRESSIONS: Readonly<Record<string, (bytes: number) => string>> = {
  'and, and': (bytes) => joined(bytes, ' && ', () => 'true'),
  sums: (bytes) => `${joined(bytes, ' + ', () => '1')} > 0`,
  parentheses: (bytes) => `${repeated('(', bytes / 2)}true${repeated(')', bytes / 2)}`,
  'open parentheses': (bytes) => repeated('(', bytes),
  negations: (bytes) => `${repeated('!', bytes)}true`,
  'minus signs': (bytes) => `${repeated('-', bytes)}1 < 0`,
  conditions: (bytes) => `${repeated('true ? true : ', bytes)}true`,
  'a list of many': (bytes) => `1 in [${repeated('1,', bytes)}1]`,
  'a map of many': (bytes) => `{${joined(bytes, ',', (i) => `${i}:1`)}}.size() > 0`,
  'a long text': (bytes) => `'${repeated('a', bytes)}' != ''`,
  selections: (bytes) => `self${repeated('.a', bytes)} == 1`,
  indexes: (bytes) => `self${repeated('[0]', bytes)} == 1`,
  'nested macros': (bytes) => `${repeated('[1].all(x, ', bytes)}true${repeated(')', bytes / 11)}`,
  'undeclared names': (bytes) => joined(bytes, ' && ', (i) => `x${i}`),
  'a pattern of many': (bytes) => `'a'.matches('${repeated('(a*)*', bytes)}')`,
  unfinished: (bytes) => repeated('a ? ', bytes),
  comments: (bytes) => `true ${repeated('// a\n', bytes)}`,
  strange: (bytes) => repeated('@#$', bytes),
}

/** Schemas that are long or deep. */
const SCHEMAS: Readonly<Record<string, (bytes: number) => string>> = {
  'many properties': (bytes) =>
    `{"type":"object","properties":{${joined(bytes, ',', (i) => `"a${i}":{"type":"string"}`)}}}`,
  'nested properties': (bytes) =>
    `${repeated('{"type":"object","properties":{"a":', bytes / 37)}{"type":"string"}${repeated('}}', bytes / 18)}`,
  'nested items': (bytes) =>
    `${repeated('{"type":"array","items":', bytes / 25)}{"type":"string"}${repeated('}', bytes / 25)}`,
  'all of many': (bytes) => `{"type":"string","allOf":[${joined(bytes, ',', (i) => `{"minLength":${i}}`)}]}`,
  'nested alternatives': (bytes) =>
    `{"type":"string","not":${repeated('{"not":', bytes / 8)}{}${repeated('}', bytes / 8)}}`,
  'a list of values': (bytes) => `{"type":"string","enum":[${joined(bytes, ',', (i) => `"a${i}"`)}]}`,
  'the same value': (bytes) => `{"type":"string","enum":[${joined(bytes, ',', () => '"a"')}]}`,
  'required names': (bytes) => `{"type":"object","required":[${joined(bytes, ',', (i) => `"a${i}"`)}]}`,
  'a pattern of letters': (bytes) => `{"type":"string","pattern":"${repeated('a', bytes)}"}`,
  'a pattern of groups': (bytes) => `{"type":"string","pattern":"${repeated('(a*)*', bytes)}"}`,
  'a pattern of repetitions': (bytes) => `{"type":"string","pattern":"${repeated('a{1000}', bytes)}"}`,
  'a pattern of nested groups': (bytes) =>
    `{"type":"string","pattern":"${repeated('(', bytes / 2)}${repeated(')', bytes / 2)}"}`,
  'a pattern of classes': (bytes) => `{"type":"string","pattern":"${repeated('\\\\pL', bytes)}"}`,
  'a large default': (bytes) =>
    `{"type":"array","items":{"type":"string"},"default":[${joined(bytes, ',', (i) => `"a${i}"`)}]}`,
  'rules of one kind': (bytes) =>
    `{"type":"object","x-kubernetes-validations":[${joined(bytes, ',', (i) => `{"rule":"size(self) >= 0 || ${i} > 1"}`)}]}`,
  'wrong rules': (bytes) =>
    `{"type":"object","x-kubernetes-validations":[${joined(bytes, ',', (i) => `{"rule":"x${i}"}`)}]}`,
  'list map keys': (bytes) =>
    `{"type":"array","x-kubernetes-list-type":"map","x-kubernetes-list-map-keys":[${joined(bytes, ',', (i) => `"a${i}"`)}],"items":{"type":"object"}}`,
  'columns of a Table': () => '{"type":"object"}',
}

const text = (value: string): string => JSON.stringify(value)

/** Pairs of a small schema and a value that is expensive to validate against it. */
const VALUES: Readonly<Record<string, readonly [schema: string, value: (bytes: number) => string]>> = {
  'a pattern that nearly fits': ['{"type":"string","pattern":"^(a+)+$"}', (bytes) => text(`${repeated('a', bytes)}!`)],
  'a pattern with many states': [
    '{"type":"string","pattern":"^(.*a){100}.{200}$"}',
    (bytes) => text(repeated('ab', bytes)),
  ],
  'a pattern that is looked for': [
    '{"type":"string","pattern":"x.*y.*z.{50}$"}',
    (bytes) => text(repeated('xy', bytes)),
  ],
  ...Object.fromEntries(
    [
      'date-time',
      'date',
      'duration',
      'email',
      'uri',
      'hostname',
      'ipv4',
      'ipv6',
      'cidr',
      'mac',
      'uuid',
      'byte',
      'bsonobjectid',
      'isbn',
      'creditcard',
      'hexcolor',
      'rgbcolor',
    ].flatMap((format) =>
      ['a', '1', 'a.', ':', '-', 'a@', '1h', '4111-'].map((part) => [
        `format ${format}, ${part}`,
        [`{"type":"string","format":"${format}"}`, (bytes: number) => text(`${repeated(part, bytes)}!`)] as const,
      ]),
    ),
  ),
  'a set': [
    '{"type":"array","x-kubernetes-list-type":"set","items":{"type":"string"}}',
    (bytes) => `[${joined(bytes, ',', (i) => `"a${i}"`)}]`,
  ],
  'a set of the same': [
    '{"type":"array","x-kubernetes-list-type":"set","items":{"type":"string"}}',
    (bytes) => `[${joined(bytes, ',', () => '"a"')}]`,
  ],
  'a list as a map': [
    '{"type":"array","x-kubernetes-list-type":"map","x-kubernetes-list-map-keys":["a"],"items":{"type":"object","required":["a"],"properties":{"a":{"type":"integer"}}}}',
    (bytes) => `[${joined(bytes, ',', (i) => `{"a":${i}}`)}]`,
  ],
  'wrong items': [
    '{"type":"array","items":{"type":"integer","minimum":1000000000,"enum":[1,2,3]}}',
    (bytes) => `[${repeated('5,', bytes)}5]`,
  ],
  'items of the wrong type': ['{"type":"array","items":{"type":"string"}}', (bytes) => `[${repeated('5,', bytes)}5]`],
  'unknown fields': ['{"type":"object"}', (bytes) => `{${joined(bytes, ',', (i) => `"a${i}":1`)}}`],
  'free form': [
    '{"type":"object","x-kubernetes-preserve-unknown-fields":true}',
    (bytes) => `{${joined(bytes, ',', (i) => `"a${i}":[{}]`)}}`,
  ],
  'free form, nested': [
    '{"type":"object","x-kubernetes-preserve-unknown-fields":true}',
    (bytes) => `${repeated('{"a":', Math.min(9000 * 5, bytes))}1${repeated('}', Math.min(9000, bytes / 5))}`,
  ],
  'a rule for each item': [
    '{"type":"array","maxItems":10000,"items":{"type":"string","maxLength":10,"x-kubernetes-validations":[{"rule":"self != \'b\'"}]}}',
    (bytes) => `[${joined(bytes, ',', () => '"a"')}]`,
  ],
  'a rule over all': [
    '{"type":"array","maxItems":1000,"items":{"type":"integer"},"x-kubernetes-validations":[{"rule":"self.all(x, self.exists(y, y == x))"}]}',
    (bytes) => `[${joined(Math.min(bytes, 4000), ',', String)}]`,
  ],
  'a long text for a rule': [
    '{"type":"string","x-kubernetes-validations":[{"rule":"self.lowerAscii() != self.replace(\'a\', \'b\')"}]}',
    (bytes) => text(repeated('a', bytes)),
  ],
  'integers or texts': ['{"x-kubernetes-int-or-string":true}', (bytes) => text(repeated('1', bytes))],
  'a large number': ['{"type":"number","multipleOf":3}', (bytes) => repeated('9', bytes)],
}

const update = (request: SentRequest): SentRequest => ({
  method: 'PATCH',
  path: `${widgets}/a?fieldManager=x&force=true`,
  headers: { 'content-type': 'application/apply-patch+yaml' },
  body: request.body!,
})

/** Returns the cases for CRDs and custom resources, including patterns, formats and CEL rules. */
export function crdCases(): readonly Case[] {
  return [
    ...Object.entries(EXPRESSIONS).map(([what, rule]) => ({
      name: `CEL: ${what}`,
      make: (bytes: number) => [
        post(
          `${definitions}?dryRun=All`,
          definition(`{"type":"object","x-kubernetes-validations":[{"rule":${text(rule(bytes))}}]}`),
        ),
        post(
          '/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies?dryRun=All',
          `{"metadata":{"name":"a"},"spec":{"matchConstraints":{"resourceRules":[{"apiGroups":[""],"apiVersions":["v1"],"operations":["CREATE"],"resources":["pods"]}]},"validations":[{"expression":${text(rule(bytes))}}]}}`,
        ),
      ],
    })),
    ...Object.entries(SCHEMAS).map(([what, schema]) => ({
      name: `schema: ${what}`,
      make: (bytes: number) => [post(`${definitions}?dryRun=All`, definition(schema(bytes)))],
    })),
    {
      name: 'schema: columns of a Table',
      make: (bytes) => [
        post(
          `${definitions}?dryRun=All`,
          definition(
            '{"type":"object"}',
            `,"additionalPrinterColumns":[${joined(bytes, ',', (i) => `{"name":"a${i}","type":"string","jsonPath":".spec.a${i}"}`)}]`,
          ),
        ),
      ],
    },
    {
      name: 'schema: a long path of a column',
      make: (bytes) => [
        post(
          `${definitions}?dryRun=All`,
          definition(
            '{"type":"object"}',
            `,"additionalPrinterColumns":[{"name":"a","type":"string","jsonPath":"${repeated('.a[0]', bytes)}"}]`,
          ),
        ),
      ],
    },
    ...Object.entries(VALUES).map(([what, [schema, value]]) => ({
      name: `custom resource: ${what}`,
      before: [post(definitions, definition(schema))],
      make: (bytes: number) => {
        const request = widget(value(bytes))
        return [update(request), request]
      },
    })),
  ]
}
