// Finds the TypeScript samples of the manual. README.md in this folder has their conventions.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { withoutIncludes } from './includes.ts'
import { ROOT } from '../packaging/workspace.ts'

const ONE_PROGRAM = '<!-- one program -->'

/** A TypeScript code block. On a page marked `<!-- one program -->`, all blocks are joined into one sample. */
export interface Sample {
  readonly page: string
  /** The 1-based line number at which the code starts in the page. */
  readonly line: number
  readonly code: string
  /** The next code block if it has no language, or else an empty string. */
  readonly nextBlock: string
}

/** @param page a path from the repository's root */
export function samplesOf(page: string): Sample[] {
  // Included files are checked as part of their example.
  const text = withoutIncludes(readFileSync(join(ROOT, page), 'utf8'))
  const blocks = [...text.matchAll(/^```(\S*)\n(.*?)^```$/gms)]
  const samples = blocks.flatMap(({ 1: language, 2: code = '', index }, position) => {
    if (language !== 'ts') return []
    const [, nextLanguage, nextCode = ''] = blocks[position + 1] ?? []
    const line = text.slice(0, index).split('\n').length + 1
    return { page, line, code, nextBlock: nextLanguage === '' ? nextCode : '' }
  })
  return text.includes(ONE_PROGRAM) ? [samples.reduce(append)] : samples
}

/** Joins two samples, with blank lines between them so that line numbers still match the page. */
function append(program: Sample, next: Sample): Sample {
  const endLine = program.line + program.code.split('\n').length - 1
  return { ...program, code: program.code + '\n'.repeat(next.line - endLine) + next.code }
}
