// Writes api-reference/ from the packages' types and doc comments: an index, a page for each entry point and a page for
// each symbol. An entry point's introduction is the `@module` comment of its file, and its groups are that file's sections.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Application, Converter, type ProjectReflection, ReflectionKind } from 'typedoc'
import { entryPoints, entryPointsByPackage } from './entry-points.ts'
import { withSlashes } from './paths.ts'
import { repository } from './repository.ts'
import { SYMBOL_URLS } from './symbols.ts'
import { addAliasMembers } from './typedoc/alias-members.ts'
import { moveExamplesUp } from './typedoc/examples.ts'
import { groupExports, groupMembers } from './typedoc/groups.ts'
import { linkIntroduction } from './typedoc/introduction.ts'
import { describeUndocumented } from './typedoc/summaries.ts'
import { symbolUrls } from './typedoc/symbol-urls.ts'
import { ReferenceTheme } from './typedoc/theme.ts'

const root = join(import.meta.dirname, '..')
const out = join(import.meta.dirname, 'api-reference')

const options = {
  plugin: ['typedoc-plugin-markdown'],
  // A symbol's page belongs to the first entry point that exports it, so a package precedes those that re-export from it.
  entryPoints: [...entryPointsByPackage.values()]
    .toReversed()
    .flatMap((entries) => entries.map(({ source }) => source))
    .concat(['supporting-types.ts', 'alias-interfaces.ts'].map((file) => join(import.meta.dirname, 'typedoc', file)))
    .map(withSlashes),
  // Kubernetes documents its own types, and their pages would double the site. Their entry point lists their names.
  exclude: ['**/*.generated.ts'],
  tsconfig: join(import.meta.dirname, 'tsconfig.reference.json'),
  // The packages are checked by a newer TypeScript, of their own.
  skipErrorChecking: true,
  excludePrivate: true,
  excludeInternal: true,
  excludeExternals: true,
  name: 'API reference',
  readme: 'none',
  sort: ['source-order' as const],
  disableGit: true,
  displayBasePath: root,
  sourceLinkTemplate: `${repository ?? ''}/blob/main/{path}#L{line}`,
  out,
  theme: 'reference',
  // The remaining options are the plugin's.
  navigationJson: join(out, 'navigation.json'),
  excludeScopesInPaths: true,
  entryFileName: 'index',
  hidePageHeader: true,
  pageTitleTemplates: { index: '{projectName}', module: '{name}', member: '{name}' },
  useCustomAnchors: true,
  // Otherwise, the member `status` and a heading "Status" have the same anchor, which VitePress rejects.
  anchorPrefix: 'member-',
  expandObjects: true,
  expandParameters: true,
  blockTagsPreserveOrder: ['@deprecated'],
  parametersFormat: 'table',
  typeDeclarationFormat: 'table',
  tableColumnSettings: { hideSources: true, hideModifiers: true, leftAlignHeaders: true },
}
const app = await Application.bootstrapWithPlugins(options)
app.renderer.defineTheme('reference', ReferenceTheme)
app.converter.on(Converter.EVENT_RESOLVE_BEGIN, addAliasMembers)
const project = await app.convert()
if (project) {
  arrange(project)
  app.renderer.on('endRender', () => {
    writeFileSync(SYMBOL_URLS, JSON.stringify(symbolUrls(project, app.renderer.router!, out)))
  })
  await app.generateOutputs(project)
}
process.exitCode = !project || app.logger.hasErrors() || app.logger.hasWarnings() ? 1 : 0

function arrange(project: ProjectReflection): void {
  const modules = entryPoints.map((entry) => {
    const module = project.children!.find(({ sources }) => sources?.[0]?.fullFileName === withSlashes(entry.source))!
    module.name = entry.name
    return { module, entry }
  })
  for (const { module, entry } of modules) {
    linkIntroduction(module)
    groupExports(module, entry.source)
  }
  groupMembers(project)
  describeUndocumented(project)
  moveExamplesUp(project)
  // TypeDoc calls a destructured parameter `__namedParameters`.
  for (const parameter of project.getReflectionsByKind(ReflectionKind.Parameter)) {
    if (parameter.name === '__namedParameters') parameter.name = 'object'
  }
}
