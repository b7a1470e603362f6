// Prints the TypeScript types and the embeddable schemas of the built-in kinds.
import type { Documented, Field, Model, Resource } from './built-in-model.ts'
import { printSchemas } from './built-in-schemas.ts'

const BANNER = '// Generated from packages/mock-server/data by `pnpm generate types`. Do not edit.'
const IMPORT = "import type * as k8s from './objects.generated.ts'"

/** Returns the contents of each generated file, by its path in the repository. */
export function builtInTypeFiles(model: Model): Record<string, string> {
  const resources = Object.values(model.resources)
  const lookup = (key: 'kind' | 'plural'): string[] =>
    resources.map((one) => `'${one.apiVersion}/${one[key]}': k8s.${one.type}`)
  const namesByVersion = (key: 'kind' | 'plural'): string[] =>
    [...Map.groupBy(resources, ({ apiVersion }) => apiVersion)].map(
      ([apiVersion, members]) => `'${apiVersion}': ${members.map((resource) => `'${resource[key]}'`).join(' | ')}`,
    )
  const objectTypes = Object.entries(model.structs).map(([name, struct]) => {
    const members = Object.entries(struct.fields).map(
      ([key, field]) => printComment(field, '  ') + printField(key, field, new Map([['Quantity', 'string']])),
    )
    return printComment(struct) + printObjectType(name, members)
  })
  return {
    'packages/client/src/api/types/plurals.generated.ts': printPlurals(resources, model.mergedLists),
    'packages/client/src/extension/resource/built-in.generated.ts': printFile(
      printSchemas(model.schemas, Object.keys(model.structs)),
    ),
    'packages/client/src/api/types/inputs.generated.ts': printInputs(model),
    'packages/client/src/api/types/objects.generated.ts': printFile(objectTypes),
    'packages/client/src/api/types/built-in.generated.ts': printFile([
      IMPORT,
      printObjectType('BuiltInKinds', lookup('kind')),
      printObjectType('BuiltInResources', lookup('plural')),
    ]),
    'packages/client/src/api/types/names.generated.ts': printFile([
      printObjectType('KindsByVersion', namesByVersion('kind')),
      printObjectType('PluralsByVersion', namesByVersion('plural')),
    ]),
  }
}

/**
 * Prints the types that writes accept. Each struct that contains a quantity gets a variant that also allows a number.
 */
function printInputs({ resources, structs }: Model): string {
  const inputNames = new Map([['Quantity', 'number | string']])
  const fieldsWithQuantity = (name: string): [string, Field][] =>
    Object.entries(structs[name]!.fields).filter(([, { type }]) =>
      type.split(/\W+/).some((word) => inputNames.has(word)),
    )
  // Each pass adds the structs that contain those of the previous pass.
  for (let size = 0; size < inputNames.size;) {
    size = inputNames.size
    for (const name of Object.keys(structs))
      if (fieldsWithQuantity(name).length > 0) inputNames.set(name, `${name}Input`)
  }
  const inputs = Object.keys(structs).filter((name) => inputNames.has(name))
  const inputTypes = inputs.map((name) => {
    const fields = fieldsWithQuantity(name)
    const members = fields.map(([key, field]) => `  ${printField(key, field, inputNames)}\n`)
    const keys = fields.map(([key]) => `'${key}'`).join(' | ')
    return `type ${name}Input = Omit<k8s.${name}, ${keys}> & {\n${members.join('')}}`
  })
  const pairs = Object.values(resources)
    .filter(({ type }) => inputNames.has(type))
    .map(({ type }) => `\n  | [object: k8s.${type}, input: ${type}Input]`)
  return printFile([IMPORT, ...inputTypes, `export type BuiltInInputs =${pairs.join('')}`])
}

/**
 * The plurals of each API version, the cluster-scoped resources, and the lists that a strategic merge patch merges. A
 * resource is listed under the first version that has it.
 */
function printPlurals(resources: readonly Resource[], mergedLists: readonly string[]): string {
  const first = resources.filter((one) => one === resources.find(({ plural }) => plural === one.plural))
  const lines = [...Map.groupBy(first, ({ apiVersion }) => apiVersion)].map(
    ([apiVersion, group]) => `  '${apiVersion}': '${group.map(({ plural }) => plural).join(' ')}',\n`,
  )
  const clusterScoped = first.filter(({ namespaced }) => !namespaced)
  return printFile([
    `export const BUILT_IN_PLURALS: Readonly<Record<string, string>> = {\n${lines.join('')}}`,
    `export const CLUSTER_SCOPED_KINDS: string = '${clusterScoped.map(({ kind }) => kind).join(' ')}'`,
    `export const CLUSTER_SCOPED_PLURALS: string = '${clusterScoped.map(({ plural }) => plural).join(' ')}'`,
    `export const MERGED_LISTS: string = '${mergedLists.join(' ')}'`,
  ])
}

/** @param replacements the types to print in place of some type names */
function printField(name: string, { type, presence }: Field, replacements: ReadonlyMap<string, string>): string {
  const key = name.includes('-') ? `'${name}'` : name
  const printed = type.replaceAll(/(\w+)(\[]|)/g, (_match, word: string, brackets: string) => {
    const element = replacements.get(word) ?? word
    return brackets && element.includes('|') ? `(${element})[]` : element + brackets
  })
  if (presence === 'required') return `${key}: ${printed}`
  return `${key}?: ${printed}${presence === 'nullable' ? ' | null' : ''}`
}

/** A doc comment, followed by the indentation of the declaration that it describes. */
function printComment({ description = '' }: Documented, indent = ''): string {
  // Escape a leading "@", or the word would become a JSDoc tag.
  const text = description
    .trim()
    .replaceAll('*/', '*\\/')
    .replaceAll(/(?<=^|\s)@/g, '\\@')
  if (!text) return ''
  const lines = text.split('\n').map((line) => ` * ${line}`.trimEnd())
  const comment = lines.length === 1 ? [`/** ${text} */`] : ['/**', ...lines, ' */']
  return comment.map((line) => `${line}\n${indent}`).join('')
}

/** Prints a type alias rather than an interface, because an interface cannot be cast to `Record<string, unknown>`. */
function printObjectType(name: string, members: readonly string[]): string {
  if (members.length === 0) return `export type ${name} = object`
  return `export type ${name} = {\n${members.map((member) => `  ${member}\n`).join('')}}`
}

function printFile(declarations: readonly string[]): string {
  return `${[BANNER, ...declarations].join('\n\n')}\n`
}
