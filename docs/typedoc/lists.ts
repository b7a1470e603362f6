// The pages that list other pages: the index and the entry points.
import type { DeclarationReflection, ProjectReflection } from 'typedoc'
import type { MarkdownThemeContext } from 'typedoc-plugin-markdown'
import { entryPointsByPackage } from '../entry-points.ts'
import { importOf } from './imports.ts'
import { declarationOf } from './reflections.ts'
import { summaryOf } from './summaries.ts'

const INTRODUCTION =
  'This reference has a page for each export, generated from its types and doc comments. ' +
  'Choose an entry point to see its exports by task, or search for a name. ' +
  'If you are new to FreshRead, begin with the [quick start](/quick-start).'

export function renderIndex(context: MarkdownThemeContext, project: ProjectReflection): string {
  const packages = [...entryPointsByPackage].flatMap(([packageName, entries]) => {
    const modules = entries.map(({ name }) => project.children!.find((module) => module.name === name)!)
    return [`## ${packageName}`, renderTable(context, 'Entry point', modules)]
  })
  return [INTRODUCTION, ...packages].join('\n\n')
}

export function renderEntryPoint(context: MarkdownThemeContext, module: DeclarationReflection): string {
  const { comment, groups = [] } = module
  const [purpose, ...details] = context.helpers.getCommentParts(comment!.summary).split('\n\n')
  const hasExample = details.some((paragraph) => paragraph.startsWith('```'))
  return [
    purpose,
    hasExample ? '' : importOf(groups[0]!.children[0] as DeclarationReflection),
    ...details,
    `In the manual: ${context.helpers.getCommentParts(comment!.getTag('@see')!.content)}.`,
    ...groups.flatMap(({ title, description = [], children }) => [
      `## ${title}`,
      context.helpers.getCommentParts(description),
      renderTable(context, 'Name', children as DeclarationReflection[]),
    ]),
  ].join('\n\n')
}

function renderTable(context: MarkdownThemeContext, header: string, symbols: DeclarationReflection[]): string {
  if (symbols.length === 0) return ''
  // A value and a type of the same name share a row.
  const rows = [...Map.groupBy(symbols, ({ name }) => name).values()].map(([symbol]) => {
    const name = context.helpers.hasSignatures(declarationOf(symbol!)) ? `${symbol!.name}()` : symbol!.name
    const summary = context.helpers.getCommentParts(summaryOf(symbol!)).replaceAll(/\s+/g, ' ').replaceAll('|', '\\|')
    return `| [\`${name}\`](${context.urlTo(symbol!)}) | ${summary} |`
  })
  return ['<div class="summaries">', '', `| ${header} | Summary |`, '|---|---|', ...rows, '', '</div>'].join('\n')
}
