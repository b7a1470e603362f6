// Writes api-reference/: a page for each entry point of the packages, made of their types and docstrings.
import { readFileSync, writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { Application, type DeclarationReflection } from 'typedoc'
import { entryPoints } from './entry-points.ts'
import { repository } from './repository.ts'
import { SYMBOL_URLS, symbolKey } from './symbols.ts'

const options = {
  plugin: ['typedoc-plugin-markdown'],
  // The fields of the generated Kubernetes types collide with the page's heading anchors.
  entryPoints: entryPoints.filter(({ name }) => name !== '@freshread/client/types').map(({ source }) => source),
  tsconfig: join(import.meta.dirname, 'tsconfig.reference.json'),
  // The packages are checked by a newer TypeScript, of their own.
  skipErrorChecking: true,
  excludePrivate: true,
  excludeInternal: true,
  excludeExternals: true,
  readme: 'none',
  disableGit: true,
  sourceLinkTemplate: `${repository ?? ''}/blob/main/packages/{path}#L{line}`,
  out: join(import.meta.dirname, 'api-reference'),
  // For the plugin: a page for each entry point.
  outputFileStrategy: 'modules',
  excludeScopesInPaths: true,
  // What the site's sidebar shows of it.
  navigationJson: join(import.meta.dirname, 'api-reference/navigation.json'),
  entryFileName: 'index',
  hideBreadcrumbs: true,
  hidePageHeader: true,
  pageTitleTemplates: { module: '{name}' },
  useCodeBlocks: true,
  useCustomAnchors: true,
  parametersFormat: 'table',
  interfacePropertiesFormat: 'table',
  typeDeclarationFormat: 'table',
  tableColumnSettings: { hideSources: true, hideInherited: true, hideOverrides: true, hideModifiers: true },
}
const app = await Application.bootstrapWithPlugins(options)
const project = await app.convert()
if (project) {
  project.name = 'API'
  for (const module of project.children ?? []) {
    const entry = entryPoints.find(({ source }) => source === module.sources?.[0]?.fullFileName)
    if (entry) module.name = entry.name
  }
  // Before the loop below, which removes the sources.
  const modules = (project.children ?? []).map((module) => ({ module, symbols: symbolsOf(module) }))
  app.renderer.on('endRender', () => {
    const urls = modules.flatMap(({ module, symbols }) => {
      const page = app.renderer.router!.getFullUrl(module)
      const markdown = readFileSync(join(options.out, page), 'utf8')
      // The router also names anchors that no page has, and VitePress does not check anchors.
      const rendered = new Set(markdown.match(/(?<=\{#|<a id=")[^}"]+/g))
      return symbols.flatMap(([key, symbol]) => {
        const anchor = app.renderer.router!.getAnchor(symbol)
        return anchor !== undefined && rendered.has(anchor) ? [[key, `${page}#${anchor}`]] : []
      })
    })
    writeFileSync(SYMBOL_URLS, JSON.stringify(Object.fromEntries(urls)))
  })
  // Link only to sources in the repository, not to those of inherited platform members.
  for (const reflection of Object.values(project.reflections)) {
    if (!('sources' in reflection)) continue
    const declared = reflection as { sources?: { fullFileName: string }[] }
    declared.sources = (declared.sources ?? []).filter(
      ({ fullFileName }) => repository && !fullFileName.includes('/node_modules/'),
    )
  }
  await app.generateOutputs(project)
}
process.exitCode = !project || app.logger.hasErrors() || app.logger.hasWarnings() ? 1 : 0

/** The symbols that a module's page documents and their members, each with its key. A re-export is documented elsewhere. */
function symbolsOf(module: DeclarationReflection): [key: string, symbol: DeclarationReflection][] {
  return (module.children ?? []).flatMap((symbol) => {
    const source = symbol.sources?.[0]?.fullFileName
    if (source === undefined || symbol.isReference()) return []
    const file = relative(join(import.meta.dirname, '..'), source)
    return [symbol, ...(symbol.children ?? [])].map((each): [string, DeclarationReflection] => [
      symbolKey(file, each === symbol ? symbol.name : `${symbol.name}.${each.name}`),
      each,
    ])
  })
}
