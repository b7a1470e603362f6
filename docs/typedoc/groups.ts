// Decides the groups of each page, and their order.
import { type DeclarationReflection, type ProjectReflection, ReflectionGroup, ReflectionKind } from 'typedoc'
import { declarationOf, isType } from './reflections.ts'
import { exportsOf, type Section } from './sections.ts'

/** The only group of an entry point that is too small to need sections. */
const ALL_EXPORTS: Section = { title: 'Exports', description: undefined }
const SUPPORTING: Section = {
  title: 'Supporting types',
  description: 'These types describe the arguments above. You cannot import them.',
}
const MAX_EXPORTS_WITHOUT_SECTIONS = 12

/**
 * Groups an entry point's symbols by the sections of its file.
 *
 * The symbols that the introduction links to come first, and so do their groups. The others keep the file's order, with
 * values before types.
 */
export function groupExports(module: DeclarationReflection, file: string): void {
  const exports = exportsOf(file)
  const isSmall = exports.length <= MAX_EXPORTS_WITHOUT_SECTIONS && exports.every(({ section }) => !section)
  const symbols = module.children ?? []
  const position = (symbol: DeclarationReflection): number => exports.findIndex(({ name }) => name === symbol.name)

  function sectionOf(symbol: DeclarationReflection): Section {
    if (position(symbol) === -1) return SUPPORTING
    const section = isSmall ? ALL_EXPORTS : exports[position(symbol)]?.section
    if (section) return section
    throw new Error(
      `${file}: ${symbol.name} has no group in the API reference. ` +
        'Export it below a section comment such as "// Pods: logs, exec and eviction." (see docs/typedoc/sections.ts)',
    )
  }

  const featured = (module.comment?.summary ?? []).flatMap((part) =>
    part.kind === 'inline-tag'
      ? symbols.filter((each) => [each, declarationOf(each)].some((it) => it === part.target))
      : [],
  )
  const inFileOrder = symbols.toSorted((a, b) => position(a) - position(b))
  const values = (list: DeclarationReflection[]): DeclarationReflection[] => list.filter((each) => !isType(each))
  const ranked = [...new Set([...values(featured), ...featured, ...values(inFileOrder), ...inFileOrder])]
  const bySection = Map.groupBy(ranked, sectionOf)
  // TypeDoc has no symbols for the generated types.
  const withoutPage = Map.groupBy(
    exports.filter(({ name }) => !symbols.some((symbol) => symbol.name === name)),
    ({ section }) => section,
  )

  const sections = new Set([...featured.map(sectionOf), ...exports.map(({ section }) => section ?? ALL_EXPORTS)])
  module.groups = [...sections, SUPPORTING].flatMap((section) => {
    const names =
      withoutPage
        .get(section)
        ?.map(({ name }) => name)
        .sort() ?? []
    if (!bySection.has(section) && names.length === 0) return []
    return createGroup(module, section, bySection.get(section) ?? [], names)
  })
}

/** Whether {@link groupExports} has found that the symbol's entry point does not export it. */
export function isSupportingType(symbol: DeclarationReflection): boolean {
  const { groups = [] } = symbol.parent as DeclarationReflection
  return groups.some(({ title, children }) => title === SUPPORTING.title && children.includes(symbol))
}

/** Puts a type's own members before inherited ones. */
export function groupMembers(project: ProjectReflection): void {
  const kinds = ReflectionKind.ClassOrInterface | ReflectionKind.TypeAlias | ReflectionKind.TypeLiteral
  for (const type of project.getReflectionsByKind(kinds) as DeclarationReflection[]) {
    const members = (type.children ?? []).sort((a, b) => Number(a.flags.isInherited) - Number(b.flags.isInherited))
    for (const group of type.groups ?? []) group.children = members.filter((member) => group.children.includes(member))
  }
}

function createGroup(
  owner: DeclarationReflection,
  { title, description = '' }: Section,
  children: DeclarationReflection[],
  namesWithoutPage: readonly string[] = [],
): ReflectionGroup {
  const group = new ReflectionGroup(title, owner)
  group.children = children
  const sentence = description.charAt(0).toUpperCase() + description.slice(1)
  const names = namesWithoutPage.map((name) => `\`${name}\``).join(', ')
  group.description = [{ kind: 'text', text: `${sentence}\n\n${names}`.trim() }]
  return group
}
