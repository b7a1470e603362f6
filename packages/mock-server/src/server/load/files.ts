import type * as Fs from 'node:fs/promises'
import type * as Path from 'node:path'
import type * as Url from 'node:url'

/** The Node modules needed to read files. */
interface NodeModules {
  readonly fs: typeof Fs
  readonly path: typeof Path
  readonly url: typeof Url
}

/** The contents of a file, and its name for messages. */
export interface ManifestFile {
  readonly name: string
  readonly bytes: Uint8Array
}

export const RENDER_CHART = 'render it with `helm template` and load the output'
export const RENDER_KUSTOMIZATION = 'render it with `kubectl kustomize` and load the output'

const MANIFEST = /\.(ya?ml|json|jsonl|ndjson)$/i
const GLOB = /[*?[{]/

/** Reads the file, the directory tree or the glob matches that a `file:` URL names, in path order. */
export async function readFiles(location: URL): Promise<ManifestFile[]> {
  const node = nodeModules(location)
  const files: ManifestFile[] = []
  try {
    // Pass the URL's query too, because a `?` wildcard in a glob is parsed as the start of a query.
    const paths = await expand(node, node.url.fileURLToPath(location.href), decodeURIComponent(location.search))
    if (paths.length === 0) throw new Error('found no YAML or JSON files')
    for (const path of new Set(paths)) {
      rejectUnrendered(node, path)
      files.push({ name: node.url.pathToFileURL(path).href, bytes: await node.fs.readFile(path) })
    }
  } catch (cause) {
    throw new TypeError(`cannot read ${location.href}: ${(cause as Error).message}`, { cause })
  }
  return files
}

/** Returns Node's file modules. They are looked up at run time, so that browser bundles do not import them. */
function nodeModules({ protocol, href }: URL): NodeModules {
  if (protocol !== 'file:') {
    // Vite rewrites `new URL(path, import.meta.url)` to an http: URL in browsers and jsdom.
    const remedy =
      "in jsdom, pass pathToFileURL(path); in a browser, pass the contents (with Vite: import text from './file.yaml?raw')"
    throw new TypeError(`only file: URLs can be read, got ${href}; ${remedy}`)
  }
  if (globalThis.process?.getBuiltinModule === undefined) {
    throw new TypeError(`file: URLs can only be read in Node, got ${href}`)
  }
  return {
    fs: process.getBuiltinModule('node:fs/promises'),
    path: process.getBuiltinModule('node:path'),
    url: process.getBuiltinModule('node:url'),
  }
}

async function expand(node: NodeModules, path: string, query: string): Promise<string[]> {
  const pattern = path + query
  const found = await node.fs.stat(path).catch(() => undefined)
  const isLiteral = found === undefined ? !GLOB.test(pattern) : query === '' || !found.isDirectory()
  const matches = isLiteral ? [path] : await matchGlob(node, pattern)
  const expanded = matches.map(async (match) =>
    (await node.fs.stat(match)).isDirectory() ? listManifests(node, match) : [match],
  )
  return (await Promise.all(expanded)).flat()
}

async function matchGlob(node: NodeModules, pattern: string): Promise<string[]> {
  // Match from the deepest directory that exists, so that a directory name such as `[id]` is not treated as a pattern.
  let cwd = node.path.dirname(pattern)
  while (cwd !== node.path.dirname(cwd) && !(await exists(node, cwd))) cwd = node.path.dirname(cwd)
  const matches: string[] = []
  for await (const match of node.fs.glob(node.path.relative(cwd, pattern), { cwd })) {
    matches.push(node.path.join(cwd, match))
  }
  return matches.sort()
}

async function listManifests(node: NodeModules, directory: string): Promise<string[]> {
  const found: string[][] = []
  for (const entry of await node.fs.readdir(directory, { withFileTypes: true })) {
    if (entry.name.startsWith('.') || entry.name === 'node_modules') continue
    const path = node.path.join(directory, entry.name)
    if (entry.isDirectory()) found.push(await listManifests(node, path))
    else if (MANIFEST.test(entry.name) || entry.name === 'Kustomization') found.push([path])
  }
  return found.flat().sort()
}

function rejectUnrendered(node: NodeModules, path: string): void {
  const { dir, base, ext } = node.path.parse(path)
  if (base === 'Chart.yaml') throw new Error(`${dir} is a Helm chart; ${RENDER_CHART}`)
  if (ext === '.tgz') throw new Error(`${base} is an archive; if it is a Helm chart, ${RENDER_CHART}`)
  if (/^(kustomization\.ya?ml|Kustomization)$/.test(base)) {
    throw new Error(`${dir} is a kustomization; ${RENDER_KUSTOMIZATION}`)
  }
}

function exists({ fs }: NodeModules, path: string): Promise<boolean> {
  return fs.access(path).then(
    () => true,
    () => false,
  )
}
