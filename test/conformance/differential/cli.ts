// Asks a real server and ours the same and groups what differs by the rule that is broken.
//   pnpm suite differential [--only text]     every field of every kind, with right and wrong values
//   pnpm suite differential --patches         every field, changed by each kind of patch, by several managers
//   pnpm suite differential --definitions     every keyword of schemas of custom resources, with right and wrong values
//   pnpm suite differential FILE...           the manifests in these files: each is created, read, changed and deleted
// --server names the real one, with nothing stored: pnpm oracle start. --show N prints so many rules.
import { readFileSync } from 'node:fs'
import { compareDefinitions } from './definitions.ts'
import { compareFields } from './fields.ts'
import { compareManifests, manifestsIn } from './manifests.ts'
import { comparePatches } from './patches.ts'
import { Pair, type Told } from './pair.ts'
import { Rules } from './rules.ts'
import { readOptions } from '../../../scripts/options.ts'

const port = process.env['ORACLE_PORT'] ?? '18080'
const { values, positionals } = readOptions({
  allowPositionals: true,
  options: {
    server: { type: 'string', default: `http://127.0.0.1:${port}` },
    only: { type: 'string', default: '' },
    show: { type: 'string', default: '40' },
    patches: { type: 'boolean', default: false },
    definitions: { type: 'boolean', default: false },
  },
})

const rules = new Rules()
// Stopped before the end, it tells what it has found.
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

function shorten(text: string, most = 500): string {
  return text.length > most ? `${text.slice(0, most)}…` : text
}

/** A Status by its message, an object as it is. */
function told({ status, text, warnings }: Told): string {
  return `${status} ${/"status":"Failure","message":"(.*?)","(?:reason|details|code)":/.exec(text)?.[1] ?? text} ${warnings.join()}`
}

/** Two answers from a little before the place where they part. */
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
    const [right, wrong] = partsThatDiffer(told(real), told(ours))
    console.log(`  ${asked.method} ${asked.path}\n  real ${right}\n  ours ${wrong}`)
  }
  console.log(`\n${rules.asked} answers, ${rules.different} differ by ${rules.all.length} rules`)
}
