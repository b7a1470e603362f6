// Runs kubectl sessions against a running server, and records or checks kubectl's output.
//   node --conditions=@freshread/source test/conformance/kubectl/cli.ts record|check --server URL [--only REGEX] [--jobs N] [--golden FOLDER]
import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { compare } from './compare.ts'
import { runSession } from './run-session.ts'
import { goldenFolder, loadGolden, loadSessions, type NamedSession } from './sessions.ts'
import { readOptions, usage } from '../../../scripts/options.ts'

const { positionals, values } = readOptions({
  allowPositionals: true,
  options: {
    server: { type: 'string' },
    only: { type: 'string', default: '' },
    jobs: { type: 'string', default: '2' },
    golden: { type: 'string', default: goldenFolder },
  },
})
const [mode] = positionals
if ((mode !== 'record' && mode !== 'check') || values.server === undefined) {
  console.error(usage())
  process.exit(2)
}
const server = values.server.replace(/\/$/, '')

/** Records or checks one session, prints the result, and returns whether it succeeded. */
async function recordOrCheck(session: NamedSession): Promise<boolean> {
  const { name, topic } = session
  const file = `${values.golden}/${name}.json`
  const started = Date.now()
  try {
    const steps = await runSession(session, server)
    const took = `${steps.length} steps, ${Date.now() - started} ms`
    if (mode === 'record') {
      writeFileSync(file, `${JSON.stringify({ name, topic, steps }, null, 1)}\n`)
      console.log(`recorded ${name}: ${took}`)
      return true
    }
    const found = existsSync(file) ? compare(steps, loadGolden(name, values.golden)) : ['no golden file']
    console.log([`${found.length > 0 ? 'FAIL' : 'ok  '} ${name}: ${took}`, ...found].join('\n  '))
    return found.length === 0
  } catch (error) {
    console.log(`FAIL ${name}: ${error instanceof Error ? error.stack : String(error)}`)
    return false
  }
}

mkdirSync(values.golden, { recursive: true })
const only = new RegExp(values.only)
const sessions = (await loadSessions()).filter(({ name }) => only.test(name))
const queue = [...sessions]
let failed = 0
await Promise.all(
  Array.from({ length: Number(values.jobs) }, async () => {
    for (let session = queue.shift(); session; session = queue.shift()) if (!(await recordOrCheck(session))) failed++
  }),
)
console.log(`${sessions.length} sessions, ${failed} failed`)
process.exitCode = failed > 0 ? 1 : 0
