// Replays the recordings against a server and prints where it differs.
//   pnpm conformance [--base http://127.0.0.1:8001] [--group rv,lag] [--only name,name] [--gates Name=true] [--show 5]
// Without --base it starts servers of its own in this process, with the gates each scenario asks for.
//   pnpm conformance --record rv,lag-get [--base http://127.0.0.1:18080] [--show 5]
// Records groups or scenarios, or `all`, on real servers at this port and the five behind it.
//   pnpm conformance --record all --apiserver path/to/kube-apiserver
// Records where another Kubernetes version's watch cache differs, into versions/.
// --dir takes recordings from another folder, and records into it.
import { replay } from './replay.ts'
import { recordingsFolder } from './scenarios.ts'
import { readOptions } from '../../scripts/options.ts'

const { values } = readOptions({
  options: {
    base: { type: 'string' },
    group: { type: 'string' },
    only: { type: 'string' },
    gates: { type: 'string', default: '' },
    show: { type: 'string', default: '5' },
    dir: { type: 'string', default: recordingsFolder },
    apiserver: { type: 'string' },
    record: { type: 'string' },
  },
})
const { base, gates, dir } = values
const common = { dir, base, show: Number(values.show) }

async function run(): Promise<boolean> {
  if (values.record === undefined)
    return replay({ ...common, gates, groups: values.group?.split(','), only: values.only?.split(',') })
  if (values.apiserver !== undefined) {
    const { recordVersion } = await import('./oracle/record-version.ts')
    return recordVersion(values.apiserver, values.record.split(','))
  }
  const { recordAll } = await import('./oracle/record.ts')
  return recordAll({ ...common, names: values.record.split(',') })
}

process.exitCode = (await run()) ? 0 : 1
