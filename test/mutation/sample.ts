import { hash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { relative } from 'node:path'
import { Instrumenter } from '@stryker-mutator/instrumenter'

interface Position {
  readonly line: number
  readonly column: number
}

/** Lines and columns count from 1, as in Stryker's results. */
export interface Mutant {
  readonly fileName: string
  readonly location: { readonly start: Position; readonly end: Position }
  readonly replacement: string
}

const silent = new Proxy({}, { get: () => () => false }) as ConstructorParameters<typeof Instrumenter>[0]

/** Every mutant that Stryker can create in these files, in a random order that the seed determines. */
export async function shuffledMutants(files: readonly string[], seed: string): Promise<Mutant[]> {
  const sources = files.map((name) => ({ name, content: readFileSync(name, 'utf8'), mutate: true }))
  const options = { plugins: null, excludedMutations: [], ignorers: [], legacyDecorators: false }
  const { mutants } = await new Instrumenter(silent).instrument(sources, options)
  return mutants
    .map((mutant) => ({ ...withOneBasedLocation(mutant), rank: hash('sha256', `${seed} ${mutant.id}`) }))
    .sort((a, b) => (a.rank < b.rank ? -1 : 1))
}

/** Converts the instrumenter's zero-based lines and columns to one-based ones. */
export function withOneBasedLocation({ fileName, location: { start, end }, replacement }: Mutant): Mutant {
  return { fileName, location: { start: oneBased(start), end: oneBased(end) }, replacement }
}

/** Formats a mutant's location for Stryker's `mutate` option, whose columns are zero-based. */
export function rangeOf({ fileName, location: { start, end } }: Mutant): string {
  return `${relative('.', fileName)}:${start.line}:${start.column - 1}-${end.line}:${end.column - 1}`
}

export function describeMutant(mutant: Mutant): string {
  return `${rangeOf(mutant)} -> ${mutant.replacement.replaceAll(/\s+/g, ' ')}`
}

function oneBased({ line, column }: Position): Position {
  return { line: line + 1, column: column + 1 }
}
