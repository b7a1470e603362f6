import { globSync, readFileSync } from 'node:fs'
import { join, posix } from 'node:path'

/** A package whose files stand in layers. */
export interface LayeredPackage {
  /** Folder of the sources, relative to the root. */
  readonly root: string
  /**
   * From the top down. A layer is one or more folders (`verbs/`, `''` for all) or files (`server.ts`); an import goes to
   * a layer below, or stays within its own folder.
   */
  readonly layers: readonly (readonly string[])[]
  /** For an entry of the layers, the lower files that may import it all the same. */
  readonly openTo?: Readonly<Record<string, readonly string[]>>
  /** For a folder, the only other folders and files that it may import. */
  readonly limitedTo?: Readonly<Record<string, readonly string[]>>
}

/** An import that leads where none may. */
export interface Offence {
  readonly file: string
  readonly message: string
}

const IMPORT =
  /(?:^|\n)\s*(?:import|export)\b[^'"\n;]*?(?:\{[^}]*\}[^'"]*?)?from\s*['"](\.[^'"]+)['"]|(?:import\(\s*|\bimport )['"](\.[^'"]+)['"]/g

/** Imports of a file that name other files of its package, those of types too. */
function importsOf(text: string): string[] {
  return [...text.matchAll(IMPORT)].map((match) => match[1] ?? match[2]!)
}

export function isTest(file: string): boolean {
  return /\.test\.ts$|(^|\/)test-support\.ts$/.test(file)
}

/** All source files of a package with what they import, by path below its root. Tests may import anything. */
function readGraph(root: string): Map<string, readonly string[]> {
  const graph = new Map<string, readonly string[]>()
  const paths = globSync('**/*.ts', { cwd: root, exclude: ['**/node_modules'] })
  for (const file of paths.map((path) => path.replaceAll('\\', '/')).sort()) {
    if (file.endsWith('.d.ts') || isTest(file)) continue
    const targets = importsOf(readFileSync(join(root, file), 'utf8'))
      .map((target) => posix.join(posix.dirname(file), target))
      .filter((target) => target.endsWith('.ts') && !target.startsWith('..') && !isTest(target))
    graph.set(file, targets)
  }
  return graph
}

/** The entry of the layers that a file belongs to: the longest one that fits. */
function placeOf(
  file: string,
  layers: LayeredPackage['layers'],
): { readonly layer: number; entry: string } | undefined {
  let found: { readonly layer: number; entry: string } | undefined
  for (const [layer, entries] of layers.entries()) {
    for (const entry of entries) {
      const fits = /^$|\/$/.test(entry) ? file.startsWith(entry) : file === entry
      if (fits && (found === undefined || entry.length > found.entry.length)) found = { layer, entry }
    }
  }
  return found
}

/** Says which imports of a package lead upwards, sideways or round in a circle. */
export function checkLayers({ root, layers, openTo = {}, limitedTo = {} }: LayeredPackage): Offence[] {
  const graph = readGraph(root)
  const offences: Offence[] = []
  for (const [file, targets] of graph) {
    const from = placeOf(file, layers)
    if (from === undefined) {
      offences.push({ file, message: 'is in no layer; move it, or add its folder to scripts/check-layers.ts' })
      continue
    }
    for (const [folder, allowed] of Object.entries(limitedTo)) {
      if (!file.startsWith(folder)) continue
      for (const target of targets.filter((one) => ![folder, ...allowed].some((entry) => one.startsWith(entry)))) {
        offences.push({ file, message: `imports ${target}, but ${folder} may import only ${allowed.join(', ')}` })
      }
    }
    for (const target of targets) {
      const to = placeOf(target, layers)
      if (to === undefined || to.layer > from.layer || to.entry === from.entry) continue
      if (openTo[to.entry]?.includes(file)) continue
      const way = to.layer === from.layer ? 'sideways' : 'upwards'
      offences.push({ file, message: `imports ${way}: ${target} (${from.entry} → ${to.entry})` })
    }
  }
  for (const circle of circlesOf(graph)) {
    offences.push({ file: circle[0]!, message: `imports in a circle: ${[...circle, circle[0]].join(' → ')}` })
  }
  return offences
}

/** Circles of files that import each other: the first one found of each knot. */
function circlesOf(graph: ReadonlyMap<string, readonly string[]>): string[][] {
  const circles: string[][] = []
  const done = new Set<string>()
  const visit = (file: string, path: string[]): void => {
    const at = path.indexOf(file)
    if (at >= 0) {
      circles.push(path.slice(at))
      return
    }
    if (done.has(file)) return
    for (const target of graph.get(file) ?? []) if (graph.has(target)) visit(target, [...path, file])
    done.add(file)
  }
  for (const file of graph.keys()) visit(file, [])
  return circles
}
