// A README's links must be rewritten for the published package. pnpm therefore packs a staged copy of the package
// (`publishConfig.directory`), so that packing never edits a committed file.
import { cpSync, existsSync, globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { llmsTxt } from './llms-txt.ts'
import { type Layout, manualFiles } from './manual.ts'
import { type Manifest, readManifest, STAGING_DIRECTORY } from './workspace.ts'

/** Fills a package's staging directory with its `files`, its manifest and the manual. */
export function stagePackage(root: string, name: string): void {
  const source = join(root, 'packages', name)
  const staging = join(source, STAGING_DIRECTORY)
  const manifest = readManifest(source)

  rmSync(staging, { recursive: true, force: true })
  for (const file of manifest.files ?? []) {
    if (!existsSync(join(source, file))) throw new Error(`${manifest.name} has no ${file}: run pnpm build first`)
    cpSync(join(source, file), join(staging, file), { recursive: true })
  }
  relinkDeclarations(staging)

  const layout: Layout = { root, readme: `packages/${name}/README.md`, sourceUrl: sourceUrlOf(manifest) }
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

/** Returns the URL of the source files at the tag `vX.Y.Z`. Only the release workflow sets `repository`. */
function sourceUrlOf({ repository, version }: Manifest): string | undefined {
  return repository && `${repository.url.replaceAll(/^git\+|\.git$/g, '')}/blob/v${version}`
}

/** Returns the manifest without scripts and staging settings, so that an unpacked tarball can be packed again. */
function stagedManifest({ files = [], scripts: _scripts, publishConfig = {}, ...fields }: Manifest): object {
  const { directory: _directory, linkDirectory: _linkDirectory, ...published } = publishConfig
  // Without `files`, pnpm leaves out llms.txt.
  return { ...fields, files: [...files, 'docs', 'packages', 'llms.txt', 'SECURITY.md'], publishConfig: published }
}
