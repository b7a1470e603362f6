// The manual's index for coding assistants, in the format of https://llmstxt.org.
import { toString } from 'mdast-util-to-string'
import { type Layout, manualPaths, readPage } from './manual.ts'
import { nodesOf, parseMarkdown } from './markdown.ts'
import type { Manifest } from './workspace.ts'

const FIRST_PAGES = ['docs/quick-start.md', 'docs/concepts.md', 'docs/important-defaults.md']
/** Section titles by their folder in docs/, in reading order. */
const FOLDERS: Readonly<Record<string, string>> = {
  guides: 'Guides',
  client: 'Client',
  testing: 'Testing',
  reference: 'Reference',
}

/** Lists every page of the manual, with a section for each folder. */
export function llmsTxt(layout: Layout, manifest: Pick<Manifest, 'name' | 'version' | 'description'>): string {
  const paths = manualPaths(layout)
  const read = (page: string): string => readPage(page, layout)
  const pagesIn = (folder: string): string[] => [...paths.keys()].filter((page) => page.startsWith(folder)).sort()
  const unlisted = new Set(paths.keys())

  function section(title: string, pages: readonly string[]): string[] {
    const entries = pages.filter((page) => unlisted.delete(page)).map((page) => entry(paths.get(page)!, read(page)))
    return entries.length === 0 ? [] : [`## ${title}`, entries.join('\n')]
  }

  const readmes = [layout.readme, ...pagesIn('packages/')]
  const blocks = [
    `# ${manifest.name} ${manifest.version}`,
    `> ${manifest.description}`,
    'These pages describe the installed version. Their paths are relative to this file. ' +
      'The doc comments in `dist/**/*.d.mts` have the details and limits of each function and option.',
    ...section('Packages', readmes),
    ...section('Start here', FIRST_PAGES),
    ...Object.entries(FOLDERS).flatMap(([folder, title]) => section(title, pagesIn(`docs/${folder}/`))),
    ...section('Other pages', [...unlisted].sort()),
  ]
  return `${blocks.join('\n\n')}\n`
}

/** Returns a list item that links to a page and names its section headings. */
function entry(path: string, markdown: string): string {
  const [title = path, ...topics] = nodesOf(parseMarkdown(markdown), 'heading')
    .filter(({ depth }) => depth <= 2)
    .map((heading) => toString(heading))
  return `- [${title}](${encodeURI(path)})${topics.length === 0 ? '' : `: ${topics.join('; ')}`}`
}
