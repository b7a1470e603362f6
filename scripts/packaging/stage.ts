// A README's links must be rewritten for the published package. pnpm therefore packs a staged copy of the package
// (`publishConfig.directory`), so that packing never edits a committed file.
import { cpSync, existsSync, globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { InstallSource } from './install-steps.ts'
import { llmsTxt } from './llms-txt.ts'
import { type Layout, manualFiles } from './manual.ts'
import { type Manifest, readManifest, STAGING_DIRECTORY } from './workspace.ts'

/** Fills a package's staging directory with its `files`, its manifest, the changelog and the manual. */
export function stagePackage(root: string, name: string, installSource: InstallSource): void {
  const source = join(root, 'packages', name)
  const staging = join(source, STAGING_DIRECTORY)
  const manifest = readManifest(source)

  rmSync(staging, { recursive: true, force: true })
  for (const file of manifest.files ?? []) {
    if (!existsSync(join(source, file))) throw new Error(`${manifest.name} has no ${file}: run pnpm build first`)
    cpSync(join(source, file), join(staging, file), { recursive: true })
  }
  relinkDeclarations(staging)

  const layout: Layout = {
    root,
    readme: `packages/${name}/README.md`,
    installSource,
    repository: repositoryOf(manifest),
  }
  const files = manualFiles(layout)
    .set('llms.txt', llmsTxt(layout, manifest))
    .set('package.json', `${JSON.stringify(stagedManifest(manifest), undefined, 2)}\n`)
  for (const [file, text] of files) {
    mkdirSync(dirname(join(staging, file)), { recursive: true })
    writeFileSync(join(staging, file), text)
  }
}

/** Rewrites links in doc comments from the repository's `docs/` to the package's copy, which is two levels closer. */
function relinkDeclarations(staging: string): void {
  for (const name of globSync('**/*.d.{mts,cts}', { cwd: staging })) {
    const file = join(staging, name)
    writeFileSync(file, readFileSync(file, 'utf8').replaceAll(/(?<=\]\((?:\.\.\/)+)\.\.\/\.\.\/docs\//g, 'docs/'))
  }
}

/** Only a release sets `repository`. */
function repositoryOf({ repository, version }: Manifest): Layout['repository'] {
  return repository && { url: repository.url.replaceAll(/^git\+|\.git$/g, ''), tag: `v${version}` }
}

/** Returns the manifest without scripts and staging settings, so that an unpacked tarball can be packed again. */
function stagedManifest({ files = [], scripts: _scripts, publishConfig = {}, ...fields }: Manifest): object {
  const { directory: _directory, linkDirectory: _linkDirectory, ...published } = publishConfig
  const repository = repositoryOf(fields)
  const links = repository && { homepage: `${repository.url}#readme`, bugs: { url: `${repository.url}/issues` } }
  // Without `files`, pnpm leaves out llms.txt.
  return {
    ...links,
    ...fields,
    files: [...files, 'docs', 'packages', 'llms.txt', 'CHANGELOG.md', 'SECURITY.md'],
    publishConfig: published,
  }
}
