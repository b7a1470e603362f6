// Replays the recordings against a server and prints where it differs.
//   pnpm conformance [--base http://127.0.0.1:8001] [--group rv,lag] [--only name,name] [--gates Name=true] [--show 5]
// Without --base, each scenario gets an in-process mock server with the feature gates that it needs.
//   pnpm conformance --record rv,lag-get [--base http://127.0.0.1:18080] [--show 5]
// Records groups, scenarios or `all`. The real servers use the port of --base and the next five ports.
//   pnpm conformance --record all --apiserver path/to/kube-apiserver
// Records where another Kubernetes version differs, into versions/.
// --dir reads and writes recordings in another folder.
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
    const { existingBinary } = await import('../support/real-server/build.ts')
    return recordVersion(existingBinary(values.apiserver), values.record.split(','))
  }
  const { recordAll } = await import('./oracle/record.ts')
  return recordAll({ ...common, names: values.record.split(',') })
}

process.exitCode = (await run()) ? 0 : 1
