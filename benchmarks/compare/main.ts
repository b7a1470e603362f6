// Runs the workload of test/conformance/oracle/server/bench against kube-apiserver and `freshread serve`, and prints a table of medians.
// Needs `pnpm build` and `pnpm oracle build`.
//   node --conditions=@freshread/source benchmarks/compare/main.ts [--pods 5000] [--rounds 3] [--http2]
//     [--servers real,ours,ours-http] [--only list,get,patch,apply,secret,custom,ryw,watch,blocked]
import { execFile } from 'node:child_process'
import { loadavg } from 'node:os'
import { promisify } from 'node:util'
import { build } from '../../test/support/real-server/build.ts'
import { adminToken } from '../../test/support/real-server/users.ts'
import { figureOf, measures, type BenchResult, type Measure } from './measures.ts'
import { contenders, type ContenderName } from './servers.ts'
import { readOptions } from '../../scripts/options.ts'

const { values } = readOptions({
  options: {
    pods: { type: 'string', default: '5000' },
    rounds: { type: 'string', default: '3' },
    servers: { type: 'string', default: 'real,ours' },
    only: { type: 'string', default: '' },
    http2: { type: 'boolean', default: false },
  },
})
const pods = Number(values.pods)
const names = values.servers.split(',') as ContenderName[]
const bench = build('bench')

async function measure(name: ContenderName): Promise<BenchResult> {
  const server = await contenders[name].start()
  try {
    const flags = {
      base: server.base,
      control: server.control,
      pid: server.pids.join(','),
      token: adminToken,
      pods,
      only: values.only,
      http2: values.http2,
      gets: 2 * pods,
      patches: Math.ceil(pods / 3),
    }
    const args = Object.entries(flags).map(([flag, value]) => `-${flag}=${value}`)
    const { stdout } = await promisify(execFile)(bench, args)
    return { ...(JSON.parse(stdout) as BenchResult), start: { ms: server.startMs } }
  } finally {
    await server.stop()
  }
}

const results = new Map<ContenderName, BenchResult[]>(names.map((name) => [name, []]))
const loads: number[] = []
for (let round = 1; round <= Number(values.rounds); round++) {
  for (const name of names) {
    results.get(name)!.push(await measure(name))
    loads.push(loadavg()[0]!)
    console.error(`round ${round}: ${contenders[name].title}, load ${loads.at(-1)!.toFixed(1)}`)
  }
}

/** Returns the median over all rounds, or `undefined` if the figure was not measured. */
function medianOf(name: ContenderName, read: (result: BenchResult) => number | undefined): number | undefined {
  const figures = (results.get(name) ?? []).map(read).filter((value) => value !== undefined)
  return figures.toSorted((a, b) => a - b)[figures.length >> 1]
}

/** How many times better one server is than another. */
function compare(one: Measure, name: ContenderName, other: ContenderName): number | undefined {
  const [a, b] = [name, other].map((each) => medianOf(each, (result) => figureOf(one, result)))
  return a === undefined || b === undefined ? undefined : b / a
}

const text = (value: number | undefined, unit: string): string => {
  if (value === undefined) return '–'
  const digits = value < 100 ? Number(value.toPrecision(2)) : Math.round(value)
  return `${digits.toLocaleString('en')}${unit}`
}
const row = (cells: readonly string[]): void => console.log(`| ${cells.join(' | ')} |`)
const head = (...titles: readonly string[]): void => {
  row(titles)
  row(titles.map((_, index) => (index === 0 ? '---' : '--:')))
}
const titles = names.map((name) => contenders[name].title)

head('Server CPU per operation', ...titles, 'Ratio')
for (const one of measures) {
  const figures = names.map((name) =>
    text(
      medianOf(name, (result) => figureOf(one, result)),
      ` ${one.unit}`,
    ),
  )
  row([one.title, ...figures, text(compare(one, 'ours', 'real'), '×')])
}
const load = `${Math.min(...loads).toFixed(1)} to ${Math.max(...loads).toFixed(1)}`
console.log(`\n${pods} pods; medians of ${values.rounds}; load of the machine ${load}\n`)
