import type { Sources } from '../sources.ts'

interface RecordedQuantity {
  readonly text: string
}

/** Parses each quantity with apimachinery, and records its amount and canonical forms. */
export async function quantities(sources: Sources, known: readonly RecordedQuantity[]): Promise<RecordedQuantity[]> {
  const parsed = await sources.facts<object[]>('quantities', { input: known.map(({ text }) => text) })
  return known.map(({ text }, index) => ({ text, ...parsed[index] }))
}
