// Prints the paths at which a model of @kubernetes/client-node differs from the API's JSON: renamed fields and MicroTimes.
import { clientNodeVersions } from '../../packages/client/test/support/client-node-versions.ts'
import discovery from '../../packages/mock-server/data/resources.json' with { type: 'json' }

export const CLIENT_NODE_FIELDS = 'packages/client/src/api/types/client-node-fields.generated.ts'

/** Resources that the recorded discovery lacks. */
const DISABLED_BY_DEFAULT = [
  { groupVersion: 'coordination.k8s.io/v1beta1', resources: [{ name: 'leasecandidates', kind: 'LeaseCandidate' }] },
]

interface Attribute {
  readonly name: string
  readonly baseName: string
  readonly type: string
}

/** The attributes of each model, from all supported versions of client-node. */
const models = new Map<string, Attribute[]>()
for (const [, exported] of clientNodeVersions) {
  for (const [name, model] of Object.entries(exported)) {
    const attributes = (model as { getAttributeTypeMap?: () => Attribute[] }).getAttributeTypeMap?.()
    if (attributes) models.set(name, [...(models.get(name) ?? []), ...attributes])
  }
}

/** The type of the items of a list or map. */
function elementOf(type: string): string | undefined {
  return (/^Array<(.*)>$/.exec(type) ?? /^\{ \[key: string]: (.*); }$/.exec(type))?.[1]
}

function attributesOf(type: string): readonly Attribute[] {
  const element = elementOf(type)
  return element ? [{ name: '*', baseName: '*', type: element }] : (models.get(type) ?? [])
}

function typesBelow(roots: readonly string[]): Set<string> {
  const types = new Set(roots.flatMap(attributesOf).map(({ type }) => type))
  for (const type of types) for (const attribute of attributesOf(type)) types.add(attribute.type)
  return types
}

function differs({ name, baseName, type }: Attribute): boolean {
  return name !== baseName || type === 'V1MicroTime'
}

function hasDifferences(type: string): boolean {
  return [type, ...typesBelow([type])].flatMap(attributesOf).some(differs)
}

function isRecursive(type: string): boolean {
  return models.has(type) && typesBelow([type]).has(type)
}

/** Prints the differing fields of a model's API versions as one table. A path means the same in every version. */
function printFields(types: readonly string[]): string {
  const relevant = types.flatMap(attributesOf).filter((each) => differs(each) || hasDifferences(each.type))
  const members = [...Map.groupBy(relevant, ({ name }) => name)].map(
    ([name, versions]) => `${name === '*' ? "'*'" : name}: ${printField(versions)}`,
  )
  return `{ ${members.join(', ')} }`
}

function printField(versions: readonly Attribute[]): string {
  const { name, baseName, type } = versions[0]!
  if (name !== baseName && hasDifferences(type)) throw new Error(`The table cannot express fields below ${name}`)
  if (name !== baseName) return `'${baseName}'`
  if (type === 'V1MicroTime') return 'MICRO_TIME'
  return isRecursive(type) ? `() => ${type}` : printFields(versions.map((each) => each.type))
}

/** The models of each resource, by `group/plural`. Their names are like `V1beta1Lease` or `EventsV1Event`. */
function modelsByResource(): Map<string, string[]> {
  const found = new Map<string, string[]>()
  for (const { groupVersion, resources } of [...Object.values(discovery.lists), ...DISABLED_BY_DEFAULT]) {
    const group = groupVersion.split('/').at(-2)
    for (const { name: plural, kind } of resources.filter(({ name }) => !name.includes('/'))) {
      const pattern = new RegExp(`^(${group?.split('.')[0] ?? 'core'})?V\\d+((alpha|beta)\\d+)?${kind}$`, 'i')
      const names = [...models.keys()].filter((name) => pattern.test(name) && hasDifferences(name))
      if (names.length > 0) found.set(`${group ?? ''}/${plural}`, names)
    }
  }
  return found
}

export function printClientNodeFields(): string {
  const resources = modelsByResource()
  const roots = [...resources.values()].flat()
  const covered = new Set([...roots, ...typesBelow(roots)])
  // Ignore V1ListMeta, because a client never writes a list's metadata.
  const missed = [...models].find(([name, all]) => all.some(differs) && !covered.has(name) && name !== 'V1ListMeta')
  if (missed) throw new Error(`No resource contains ${missed[0]}; add its resource to DISABLED_BY_DEFAULT`)
  return [
    '// Generated from the models of @kubernetes/client-node by `pnpm generate types`. Do not edit.',
    "import { type Fields, MICRO_TIME } from './model-fields.ts'",
    '',
    ...[...covered].filter(isRecursive).map((type) => `const ${type}: Fields = ${printFields([type])}\n`),
    '/** By `group/plural`, for all versions of the resource. */',
    'export const CLIENT_NODE_FIELDS: Readonly<Record<string, Fields>> = {',
    ...[...resources].map(([resource, names]) => `  '${resource}': ${printFields(names)},`),
    '}',
    '',
  ].join('\n')
}
