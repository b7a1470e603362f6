import { globSync, readFileSync } from 'node:fs'
import { join, posix } from 'node:path'

/** The import rules of one package. */
export interface LayeredPackage {
  /** The source folder, relative to the repository's root. */
  readonly root: string
  /** A glob of the files to check, relative to `root`. By default, all TypeScript files are checked. */
  readonly files?: string
  /**
   * The layers, from top to bottom. Each lists folders (`verbs/`), files (`server.ts`), or `''` for all other files. A
   * file may import only from a lower layer or from its own folder.
   */
  readonly layers: readonly (readonly string[])[]
  /** Restrictions: maps a folder to the only other folders and files that it may import. */
  readonly limitedTo?: Readonly<Record<string, readonly string[]>>
  /** Maps a folder to its only files that other folders may import. */
  readonly entryFiles?: Readonly<Record<string, readonly string[]>>
}

/** A violation of the import rules. */
export interface Violation {
  readonly file: string
  readonly message: string
}

const IMPORT =
  /(?:^|\n)\s*(?:import|export)\b[^'"\n;]*?(?:\{[^}]*\}[^'"]*?)?from\s*['"](\.[^'"]+)['"]|(?:import\(\s*|\bimport )['"](\.[^'"]+)['"]/g

/** Returns the relative import specifiers in a source file, including those of type imports. */
function importsOf(text: string): string[] {
  return [...text.matchAll(IMPORT)].map((match) => match[1] ?? match[2]!)
}

export function isTest(file: string): boolean {
  return /\.test\.ts$|(^|\/)test-support\.ts$/.test(file)
}

/** Maps each source file to the files that it imports, relative to `root`. Omits tests, which may import anything. */
function readGraph(root: string, files: string): Map<string, readonly string[]> {
  const graph = new Map<string, readonly string[]>()
  const paths = globSync(files, { cwd: root, exclude: ['**/node_modules'] })
  for (const file of paths.map((path) => path.replaceAll('\\', '/')).sort()) {
    if (file.endsWith('.d.ts') || isTest(file)) continue
    const targets = importsOf(readFileSync(join(root, file), 'utf8'))
      .map((target) => posix.join(posix.dirname(file), target))
      .filter((target) => target.endsWith('.ts') && !target.startsWith('..') && !isTest(target))
    graph.set(file, targets)
  }
  return graph
}

/** Finds a file's layer. If several entries match the file's path, the longest one wins. */
function layerOf(
  file: string,
  layers: LayeredPackage['layers'],
): { readonly layer: number; entry: string } | undefined {
  let found: { readonly layer: number; entry: string } | undefined
  for (const [layer, entries] of layers.entries()) {
    for (const entry of entries) {
      const matches = /^$|\/$/.test(entry) ? file.startsWith(entry) : file === entry
      if (matches && (found === undefined || entry.length > found.entry.length)) found = { layer, entry }
    }
  }
  return found
}

/** Reports the imports that break a package's rules, import cycles, and files that belong to no layer. */
export function checkLayers(rules: LayeredPackage): Violation[] {
  const { root, files = '**/*.ts', layers, limitedTo = {}, entryFiles = {} } = rules
  const graph = readGraph(root, files)
  const violations: Violation[] = []
  for (const [file, targets] of graph) {
    const from = layerOf(file, layers)
    if (from === undefined) {
      violations.push({ file, message: 'is in no layer; move it, or add its folder to scripts/check/layers.ts' })
      continue
    }
    for (const [folder, allowed] of Object.entries(limitedTo)) {
      if (!file.startsWith(folder)) continue
      for (const target of targets.filter((one) => ![folder, ...allowed].some((entry) => one.startsWith(entry)))) {
        violations.push({ file, message: `imports ${target}, but ${folder} may import only ${allowed.join(', ')}` })
      }
    }
    for (const [folder, entries] of Object.entries(entryFiles)) {
      if (file.startsWith(folder)) continue
      for (const target of targets.filter((one) => one.startsWith(folder) && !entries.includes(one))) {
        violations.push({ file, message: `imports ${target}; use ${entries.join(' or ')}` })
      }
    }
    for (const target of targets) {
      const to = layerOf(target, layers)
      if (to === undefined || to.layer > from.layer || to.entry === from.entry) continue
      const direction = to.layer === from.layer ? 'sideways' : 'upwards'
      violations.push({ file, message: `imports ${direction}: ${target} (${from.entry} → ${to.entry})` })
    }
  }
  for (const cycle of findCycles(graph)) {
    violations.push({ file: cycle[0]!, message: `imports in a circle: ${[...cycle, cycle[0]].join(' → ')}` })
  }
  return violations
}

/** Finds import cycles by depth-first search. If cycles overlap, it may report only the first. */
function findCycles(graph: ReadonlyMap<string, readonly string[]>): string[][] {
  const cycles: string[][] = []
  const done = new Set<string>()
  const visit = (file: string, path: string[]): void => {
    const at = path.indexOf(file)
    if (at >= 0) {
      cycles.push(path.slice(at))
      return
    }
    if (done.has(file)) return
    for (const target of graph.get(file) ?? []) if (graph.has(target)) visit(target, [...path, file])
    done.add(file)
  }
  for (const file of graph.keys()) visit(file, [])
  return cycles
}
