// One operator, in TypeScript and in Go, gives each Website a ConfigMap and a status on a real kube-apiserver.
//   node --conditions=@freshread/source benchmarks/client/operator/main.ts [--objects 2000] [--concurrency 10] [--rounds 1]
//     [--patterns named,indexed]
// Prints the median of the rounds. Needs Linux, Go, `pnpm build` and `pnpm oracle build`.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { readOptions } from '../../../scripts/options.ts'
import { median } from '../../statistics.ts'
import { PATTERNS, type Pattern, buildContenders } from './contenders.ts'
import { type Figures, measure } from './measure.ts'

const ROWS: readonly (readonly [title: string, figure: keyof Figures, digits: number, unit?: string])[] = [
  ['CPU time', 'cpuSeconds', 1, ' s'],
  ['Peak resident memory', 'peakMebibytes', 0, ' MiB'],
  ['Time to converge', 'convergeSeconds', 1, ' s'],
  ['Requests', 'requests', 0],
  ['Conflicts', 'conflicts', 0],
  ['Duplicate creates', 'duplicates', 0],
]

const { values } = readOptions({
  options: {
    objects: { type: 'string', default: '2000' },
    concurrency: { type: 'string', default: '10' },
    rounds: { type: 'string', default: '1' },
    patterns: { type: 'string', default: PATTERNS.join() },
  },
})

function countOption(name: keyof typeof values): number {
  if (!/^[1-9]\d*$/.test(values[name])) throw new Error(`--${name} must be a positive integer, got "${values[name]}"`)
  return Number(values[name])
}

function toPattern(name: string): Pattern {
  const pattern = PATTERNS.find((each) => each === name)
  if (!pattern) throw new Error(`--patterns accepts ${PATTERNS.join(' and ')}, got "${name}"`)
  return pattern
}

function printTable(pattern: Pattern, results: ReadonlyMap<string, readonly Figures[]>): void {
  console.log(`\n| ${pattern} | ${[...results.keys()].join(' | ')} |\n|---|${'--:|'.repeat(results.size)}`)
  for (const [title, figure, digits, unit = ''] of ROWS) {
    const cells = [...results.values()].map((runs) => {
      const value = median(runs.map((run) => run[figure]))
      return value.toLocaleString('en', { minimumFractionDigits: digits, maximumFractionDigits: digits }) + unit
    })
    console.log(`| ${title} | ${cells.join(' | ')} |`)
  }
}

const objects = countOption('objects')
const rounds = countOption('rounds')
const concurrency = countOption('concurrency')
const patterns = values.patterns.split(',').map(toPattern)
const folder = mkdtempSync(join(tmpdir(), 'freshread-'))
for (const pattern of patterns) {
  const contenders = Object.entries(buildContenders(folder, pattern, concurrency))
  const results = new Map(contenders.map(([title]) => [title, [] as Figures[]]))
  for (let round = 1; round <= rounds; round++) {
    for (const [title, command] of contenders) {
      const figures = await measure(command, objects, folder)
      console.error(`${pattern}, round ${round} of ${rounds}, ${title}: ${JSON.stringify(figures)}`)
      results.get(title)!.push(figures)
    }
  }
  printTable(pattern, results)
}
// After a failure, the folder stays, because it holds the operator's log.
rmSync(folder, { recursive: true })
