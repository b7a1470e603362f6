// The one-line summaries in the lists of symbols.
import {
  Comment,
  type CommentDisplayPart,
  type DeclarationReflection,
  makeRecursiveVisitor,
  type ProjectReflection,
  type Reflection,
  ReflectionKind,
  type SomeType,
} from 'typedoc'
import { commentOf, declarationOf } from './reflections.ts'

const SENTENCE_END = /(?<!\be\.g|\bi\.e)\.(?=\s|$)|:?\n\n|:\n(?=- )/
const MAX_USERS = 3

/** Returns the first sentence of a symbol's doc comment. */
export function summaryOf(symbol: DeclarationReflection): CommentDisplayPart[] {
  const comment = commentOf(declarationOf(symbol))
  const sentence: CommentDisplayPart[] = []
  for (const part of comment?.summary ?? []) {
    const end = part.kind === 'text' ? part.text.search(SENTENCE_END) : -1
    if (end !== -1) return [...sentence, { kind: 'text', text: `${part.text.slice(0, end)}.` }]
    sentence.push(part)
  }
  return sentence
}

/** Describes each symbol that has no doc comment, such as an options type, by the symbols that use it. */
export function describeUndocumented(project: ProjectReflection): void {
  const users = usersBySymbol(project)
  for (const symbol of project.children!.flatMap(({ children }) => children ?? [])) {
    if (symbol.isReference() || summaryOf(symbol).length > 0) continue
    const links = [...(users.get(symbol) ?? [])].slice(0, MAX_USERS).flatMap((user, index): CommentDisplayPart[] => [
      { kind: 'text', text: index === 0 ? '' : ', ' },
      { kind: 'inline-tag', tag: '@linkcode', text: labelOf(user), target: user },
    ])
    if (links.length === 0) continue
    const lead = symbol.name.endsWith('Options') ? 'Options of ' : 'Used by '
    const comment = commentOf(symbol) ?? (symbol.comment = new Comment())
    comment.summary = [{ kind: 'text', text: lead }, ...links, { kind: 'text', text: '.' }]
  }
}

function usersBySymbol(project: ProjectReflection): Map<Reflection, Set<Reflection>> {
  const users = new Map<Reflection, Set<Reflection>>()
  for (const reflection of Object.values(project.reflections)) {
    const user = userOf(reflection)
    if (!user || user.flags.isInherited) continue
    const visitor = makeRecursiveVisitor({
      reference({ reflection: used }) {
        if (used && used !== user && used !== user.parent) users.set(used, (users.get(used) ?? new Set()).add(user))
      },
    })
    const { type, extendedTypes = [] } = reflection as { type?: SomeType; extendedTypes?: SomeType[] }
    for (const each of [type, ...extendedTypes]) each?.visit(visitor)
  }
  return users
}

/** The exported symbol, or its member, that contains a reflection. A constructor counts as its class. */
function userOf(reflection: Reflection): Reflection | undefined {
  const { parent } = reflection
  if (!parent) return undefined
  const isMember = reflection.kindOf([ReflectionKind.Method, ReflectionKind.Property, ReflectionKind.Accessor])
  return isExported(reflection) || (isMember && isExported(parent)) ? reflection : userOf(parent)
}

function labelOf(user: Reflection): string {
  return isExported(user) ? user.name : `${user.parent!.name}.${user.name}`
}

function isExported({ parent }: Reflection): boolean {
  return parent?.kindOf(ReflectionKind.Module) === true
}
