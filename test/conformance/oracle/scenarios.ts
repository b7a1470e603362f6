import { readdirSync } from 'node:fs'
import { basename } from 'node:path'
import type { Scenario } from '../engine/scenario.ts'

const folder = new URL('scenarios/', import.meta.url)

/** Loads the scenarios that are defined in code. A scenario's group is the name of its file. */
export async function writtenScenarios(): Promise<(Scenario & { readonly group: string })[]> {
  const groups = await Promise.all(
    readdirSync(folder)
      .sort()
      .map(async (file) => {
        const { default: scenarios } = (await import(new URL(file, folder).href)) as { default: readonly Scenario[] }
        return scenarios.map((scenario) => ({ ...scenario, group: basename(file, '.ts') }))
      }),
  )
  return groups.flat()
}
