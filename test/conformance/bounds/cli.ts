// Finds requests that cost the mock server too much CPU or memory, and prints a summary. Results are saved in --log.
// A later run resumes where the last one stopped, and repeats the cases that failed.
//   pnpm suite bounds [--only text] [--every 10] [--workers 2] [--cpu 2000] [--held 100] [--heap 512] [--log file] [--afresh]
import { appendFileSync, existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs'
import { dirname } from 'node:path'
import { fileURLToPath } from 'node:url'
import { allCases } from './cases.ts'
import { summary } from './summary.ts'
import { SupervisedRunner } from './supervised.ts'
import { examine, type Finding } from './survey.ts'
import { readOptions } from '../../../scripts/options.ts'

const { values } = readOptions({
  options: {
    only: { type: 'string', default: '' },
    every: { type: 'string', default: '1' },
    workers: { type: 'string', default: '1' },
    cpu: { type: 'string', default: '2000' },
    held: { type: 'string', default: '100' },
    heap: { type: 'string', default: '512' },
    log: {
      type: 'string',
      default: fileURLToPath(new URL('../../../node_modules/.cache/bounds.jsonl', import.meta.url)),
    },
    afresh: { type: 'boolean', default: false },
  },
})
const budget = { cpuMs: Number(values.cpu), heldMs: Number(values.held) }
if (values.afresh) rmSync(values.log, { force: true })
mkdirSync(dirname(values.log), { recursive: true })

const found = new Map<string, Finding>()
for (const line of existsSync(values.log) ? readFileSync(values.log, 'utf8').trim().split('\n') : []) {
  const finding = JSON.parse(line) as Finding
  found.set(finding.name, finding)
}
const names = allCases()
  .map(({ name }) => name)
  .filter((name) => name.includes(values.only))
  .filter((_, index) => index % Number(values.every) === 0)
const open = spread(names).filter((name) => found.get(name)?.complaint !== undefined || !found.has(name))
console.log(`${names.length} cases, ${open.length} to run`)

/** Interleaves the cases so that a run covers every kind of case early. Adjacent cases in `list` are similar. */
function spread(list: readonly string[]): readonly string[] {
  const step = 97
  return Array.from({ length: step }, (_, first) => list.filter((_name, i) => i % step === first)).flat()
}

async function work(): Promise<void> {
  const runner = new SupervisedRunner(Number(values.heap))
  for (let name = open.shift(); name !== undefined; name = open.shift()) {
    const finding = await examine(name, budget, (...which) => runner.run(...which))
    found.set(name, finding)
    appendFileSync(values.log, `${JSON.stringify(finding)}\n`)
    if (finding.complaint !== undefined) console.log(`${name} (${finding.bytes} bytes, ${finding.complaint})`)
  }
  runner.close()
}
await Promise.all(Array.from({ length: Number(values.workers) }, work))

const findings = names.map((name) => found.get(name)!)
console.log(summary(findings, budget))
process.exitCode = findings.some(({ complaint }) => complaint !== undefined) ? 1 : 0
