// Sends the same requests to a real server and to the mock, and groups similar differences into "rules".
//   pnpm suite differential [--only text]     every field of every kind, with valid and invalid values
//   pnpm suite differential --patches         every field, changed by each kind of patch, by several managers
//   pnpm suite differential --definitions     every CRD schema keyword, with valid and invalid values
//   pnpm suite differential FILE...           the manifests in these files: each is created, read, changed and deleted
// --server is the URL of an empty real server (see pnpm oracle start). --show N prints at most N rules.
// --min-percent N fails the run unless at least N% of the responses are equal.
import { readFileSync } from 'node:fs'
import { compareDefinitions } from './definitions.ts'
import { compareFields } from './fields.ts'
import { compareManifests, manifestsIn } from './manifests.ts'
import { comparePatches } from './patches.ts'
import { Pair, type ServerReply } from './pair.ts'
import { Rules } from './rules.ts'
import { readOptions } from '../../../scripts/options.ts'

const port = process.env['ORACLE_PORT'] ?? '18080'
const { values, positionals } = readOptions({
  allowPositionals: true,
  options: {
    server: { type: 'string', default: `http://127.0.0.1:${port}` },
    only: { type: 'string', default: '' },
    show: { type: 'string', default: '40' },
    'min-percent': { type: 'string' },
    patches: { type: 'boolean', default: false },
    definitions: { type: 'boolean', default: false },
  },
})

const rules = new Rules()
// On Ctrl-C, print the differences found so far.
process.once('SIGINT', () => {
  printRules()
  process.exit()
})
await using pair = new Pair(values.server)
if (values.patches) await comparePatches(pair, rules, values.only)
else if (values.definitions) await compareDefinitions(pair, rules, values.only)
else if (positionals.length === 0) await compareFields(pair, rules, values.only)
else await compareManifests(pair, rules, await manifestsIn(positionals.map((file) => readFileSync(file, 'utf8'))))

printRules()
if (values['min-percent'] !== undefined) requireAgreement(Number(values['min-percent']))

function requireAgreement(minPercent: number): void {
  const percent = 100 * (1 - rules.different / rules.asked)
  if (percent >= minPercent) return
  console.error(`${percent.toFixed(2)}% of the responses are equal, but --min-percent requires ${minPercent}%`)
  process.exitCode = 1
}

function shorten(text: string, most = 500): string {
  return text.length > most ? `${text.slice(0, most)}…` : text
}

/** Formats a response for printing. A failure Status is shortened to its message. */
function formatReply({ status, text, warnings }: ServerReply): string {
  return `${status} ${/"status":"Failure","message":"(.*?)","(?:reason|details|code)":/.exec(text)?.[1] ?? text} ${warnings.join()}`
}

/** Returns an excerpt of each response, starting shortly before their first difference. */
function partsThatDiffer(real: string, ours: string): readonly [string, string] {
  let at = 0
  while (at < real.length && real[at] === ours[at]) at++
  const start = at < 300 ? 0 : at - 150
  const part = (text: string): string => `${start === 0 ? '' : `${text.slice(0, 60)} … `}${shorten(text.slice(start))}`
  return [part(real), part(ours)]
}

function printRules(): void {
  for (const { name, count, where, examples } of rules.all.slice(0, Number(values.show))) {
    console.log(`\n${count} × ${shorten(name)}`)
    for (const place of [...where].slice(0, 4)) console.log(`    ${place}`)
    const { asked, real, ours } = examples[0]!
    const [right, wrong] = partsThatDiffer(formatReply(real), formatReply(ours))
    console.log(`  ${asked.method} ${asked.path}\n  real ${right}\n  ours ${wrong}`)
  }
  console.log(`\n${rules.asked} answers, ${rules.different} differ by ${rules.all.length} rules`)
}
