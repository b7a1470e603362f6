import { existsSync, readFileSync, statSync } from 'node:fs'
import { dirname, join, posix } from 'node:path'
import type { MarkdownRenderer } from 'vitepress'
import { repositoryPath } from '../paths.ts'
import { repository } from '../repository.ts'
import { linkedSymbol, SYMBOL_URLS, symbolKey } from '../symbols.ts'
import { pageOf } from './pages.ts'

const symbolUrls = JSON.parse(readFileSync(SYMBOL_URLS, 'utf8')) as Record<string, string>
/** The pages for users, which may link only to public symbols. */
const USER_PAGE = /^docs\//

/**
 * Pages link to each other, and to sources, by their place in the repository, so that they read well there. Here a link to
 * a page leads to it, a link to a public symbol leads to the API reference, and any other leads to the file on GitHub.
 */
export function linkWithinRepository(md: MarkdownRenderer, isPage: (file: string) => boolean): void {
  md.core.ruler.push('links-within-repository', ({ tokens, env }) => {
    const { realPath, path } = env as { realPath?: string; path: string }
    const from = repositoryPath(realPath ?? path)
    const inline = tokens.flatMap(({ children }) => children ?? [])
    for (const [index, token] of inline.entries()) {
      const href = token.type === 'link_open' ? token.attrGet('href') : null
      if (!href || /^(\w+:|#|\/)/.test(href)) continue
      const [target = '', hash] = href.split('#', 2)
      const file = join(dirname(realPath ?? path), decodeURI(target))
      // Left as it is, it is found to be dead.
      if (!existsSync(file)) continue
      const isFolder = statSync(file).isDirectory()
      const place = repositoryPath(file)
      const label = inline[index + 1]
      const symbol = label?.type === 'code_inline' ? linkedSymbol(label.content, place) : undefined
      const symbolUrl = symbol && symbolUrls[symbolKey(place, symbol)]
      if (symbolUrl) {
        token.attrSet('href', `/api-reference/${symbolUrl}`)
        continue
      }
      if (symbol && USER_PAGE.test(from)) {
        throw new Error(
          `${from} links to ${symbol} in ${place}, which the API reference lacks; link to a public symbol`,
        )
      }
      const page = isFolder ? posix.join(place, 'README.md') : place
      if (!isPage(page) && !repository) {
        token.attrs = [['title', `${place} in the repository`]]
        continue
      }
      const url = isPage(page)
        ? `/${pageOf(page).replace(/(^index)?\.md$/, '')}`
        : `${repository}/${isFolder ? 'tree' : 'blob'}/main/${place}`
      token.attrSet('href', hash === undefined ? url : `${url}#${hash}`)
    }
  })
}
