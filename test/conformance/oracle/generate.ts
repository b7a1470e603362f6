import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { exactDifferences } from '../engine/compare.ts'
import { build } from '../../support/real-server/build.ts'
import { repository } from '../../support/real-server/files.ts'
import { generated, type Generated } from './generated.ts'
import { RealServer } from '../../support/real-server/real-server.ts'
import { Sources } from './sources.ts'

/** Regenerates the selected files, and overwrites them in the repository. */
export async function generate(only: readonly string[]): Promise<void> {
  for await (const { file, text } of generateFiles(only)) {
    writeFileSync(join(repository, file), text)
    console.log(file)
  }
}

/**
 * Regenerates the selected files in a temporary folder, and prints how they differ from the committed files.
 *
 * @returns whether all files are up to date
 */
export async function verify(only: readonly string[]): Promise<boolean> {
  const folder = mkdtempSync(join(tmpdir(), 'oracle-'))
  let differing = 0
  for await (const { file, text } of generateFiles(only)) {
    const path = join(folder, file)
    mkdirSync(dirname(path), { recursive: true })
    writeFileSync(path, text)
    const checkedIn = read(file)
    const equal = checkedIn === text
    console.log(`${equal ? 'ok  ' : 'DIFF'} ${file}`)
    if (equal) continue
    differing++
    const found = exactDifferences(JSON.parse(checkedIn), JSON.parse(text))
    if (found.length === 0) console.log('     the same in another form')
    for (const { path, want, got } of found.slice(0, SHOWN)) console.log(`     ${path}: ${cut(want)} → ${cut(got)}`)
    if (found.length > SHOWN) console.log(`     and ${found.length - SHOWN} more`)
  }
  console.log(differing === 0 ? 'nothing differs' : `${differing} differ; what was made is in ${folder}`)
  return differing === 0
}

const SHOWN = 10

const cut = (value: unknown): string => JSON.stringify(value)?.slice(0, 200) ?? 'nothing'

const read = (file: string): string => readFileSync(join(repository, file), 'utf8')

/**
 * Generates files from a new real server. `only` selects files by a part of their path, and an empty list selects all.
 */
async function* generateFiles(only: readonly string[]): AsyncGenerator<{ file: string; text: string }> {
  const wanted = generated.filter(({ file }) => only.length === 0 || only.some((text) => file.includes(text)))
  const facts = build('facts')
  for (const authorization of [undefined, 'RBAC'] as const) {
    const files = wanted.filter((one) => one.authorization === authorization)
    if (files.length === 0) continue
    const server = new RealServer({ authorization })
    await server.start()
    try {
      const sources = new Sources(server.base, facts)
      for (const { file, make, format } of files) {
        const value = await make(sources, JSON.parse(read(file)))
        yield { file, text: write(value, format) }
      }
    } finally {
      await server.stop()
    }
  }
}

function write(value: unknown, format: Generated['format']): string {
  switch (format) {
    case 'compact':
      return JSON.stringify(value)
    case 'indented':
      return `${JSON.stringify(value, null, 2)}\n`
    case 'line for each item': {
      const lines = (value as readonly unknown[]).map((item) => JSON.stringify(item))
      return `[\n${lines.join(',\n')}\n]\n`
    }
    case 'formatted': {
      const options = { cwd: repository, encoding: 'utf8', input: JSON.stringify(value) } as const
      return execFileSync('node_modules/.bin/oxfmt', ['--stdin-filepath=made.json'], options)
    }
  }
}
