import { type Context, type DeclarationReflection, ReflectionKind } from 'typedoc'

/** Moves the members of each type in alias-interfaces.ts to the exported alias with the same name. */
export function addAliasMembers({ project }: Context): void {
  const module = project.getChildByName(['alias-interfaces']) as DeclarationReflection
  const aliases = project.getReflectionsByKind(ReflectionKind.TypeAlias) as DeclarationReflection[]
  for (const source of module.children!) {
    const [alias, ...others] = aliases.filter(({ name }) => name === source.name)
    if (!alias || others.length > 0) {
      throw new Error(`Expected exactly one type alias named ${source.name}. Update docs/typedoc/alias-interfaces.ts.`)
    }
    for (const member of source.getChildrenByKind(ReflectionKind.SomeMember)) {
      source.removeChild(member)
      member.parent = alias
      alias.addChild(member)
    }
  }
  project.removeReflection(module)
}
