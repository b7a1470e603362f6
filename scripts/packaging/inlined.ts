// Each bundle of a package lists the third-party packages that it inlines in a licenses.md beside its output.
import { globSync, readFileSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import type { Rolldown } from 'tsdown'
import { readManifest } from './workspace.ts'

export interface InlinedPackage {
  readonly name: string
  readonly version: string
  /** The `license` field of its package.json. */
  readonly license?: string | undefined
}

const FILE = 'licenses.md'
/** `## name - version (license)`, as in the file that Vite's `build.license` writes for the dashboard. */
const HEADING = /^## (\S+) - (\d+\.\d+\.\d+\S*)(?: \((.+)\))?$/gm

/** Writes the version and licence of each inlined package to licenses.md. */
export const inlinedLicenses: Rolldown.Plugin = {
  name: 'inlined-licenses',
  generateBundle() {
    const directories = [...this.getModuleIds()].flatMap(
      (id) => /^.*\/node_modules\/(?:@[^/]+\/)?[^/]+/.exec(id.replaceAll('\\', '/')) ?? [],
    )
    const sections = [...new Set(directories)].sort().map((directory) => {
      const { name, version, license } = readManifest(directory)
      const heading = `## ${name} - ${version}${typeof license === 'string' ? ` (${license})` : ''}`
      const files = readdirSync(directory).filter((file) => /^(licen[cs]e|notice)/i.test(file))
      return [heading, ...files.map((file) => readFileSync(join(directory, file), 'utf8'))].join('\n\n')
    })
    if (sections.length > 0) this.emitFile({ type: 'asset', fileName: FILE, source: sections.join('\n') })
  },
}

/** Returns the packages that the bundles under `dist` inline, sorted, with one entry per version. */
export function readInlinedPackages(dist: string): InlinedPackage[] {
  const packages = new Map<string, InlinedPackage>()
  for (const file of globSync(`**/${FILE}`, { cwd: dist })) {
    const headings = [...readFileSync(join(dist, file), 'utf8').matchAll(HEADING)]
    if (headings.length === 0) {
      throw new Error(`${join(dist, file)} lists no package: expected headings such as "## ws - 8.0.0 (MIT)"`)
    }
    for (const [, name = '', version = '', license] of headings) {
      packages.set(`${name}@${version}`, { name, version, license })
    }
  }
  return [...packages.keys()].sort().map((key) => packages.get(key)!)
}
