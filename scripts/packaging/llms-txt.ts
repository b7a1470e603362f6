// The manual's index for coding assistants, in the format of https://llmstxt.org.
import { readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { toString } from 'mdast-util-to-string'
import { type Layout, manualPaths } from './manual.ts'
import { nodesOf, parseMarkdown, referencesOf } from './markdown.ts'
import type { Manifest } from './workspace.ts'

/** Lists every page of the manual, in the sections and order of the table in the repository's README. */
export function llmsTxt(layout: Layout, manifest: Pick<Manifest, 'name' | 'version' | 'description'>): string {
  const paths = manualPaths(layout)
  const read = (page: string): string => readFileSync(join(layout.root, page), 'utf8')
  const unlisted = new Set(paths.keys())

  function section(title: string, pages: readonly string[]): string[] {
    const entries = pages.filter((page) => unlisted.delete(page)).map((page) => entry(paths.get(page)!, read(page)))
    return entries.length === 0 ? [] : [`## ${title}`, entries.join('\n')]
  }

  const readmes = [layout.readme, ...[...paths.keys()].filter((page) => page.startsWith('packages/')).sort()]
  const blocks = [
    `# ${manifest.name} ${manifest.version}`,
    `> ${manifest.description}`,
    'These pages describe the installed version. Their paths are relative to this file. ' +
      'The doc comments in `dist/**/*.d.mts` have the details and limits of each function and option.',
    ...section('Packages', readmes),
    ...nodesOf(parseMarkdown(read('README.md')), 'tableRow').flatMap((row) =>
      section(
        toString(row.children[0]),
        referencesOf(row).map(({ path }) => posix.normalize(path)),
      ),
    ),
    ...section('Other pages', [...unlisted].sort()),
  ]
  return `${blocks.join('\n\n')}\n`
}

/** A link to a page, and its topics. */
function entry(path: string, markdown: string): string {
  const [title = path, ...topics] = nodesOf(parseMarkdown(markdown), 'heading')
    .filter(({ depth }) => depth <= 2)
    .map((heading) => toString(heading))
  return `- [${title}](${encodeURI(path)})${topics.length === 0 ? '' : `: ${topics.join('; ')}`}`
}
