// Usage: node test/compatibility/changed-tests/main.ts COMMAND [VITEST ARGUMENT]...
// Runs a vitest command on the slow tests that the changes since the last release select, and on those that always run.
// `list --filesOnly` prints them.
import { spawnSync } from 'cross-spawn'
import { lastRelease, lastReleaseCommit } from '../releases.ts'
import { selectTests } from './selection.ts'
import { ROOT } from '../../../scripts/packaging/workspace.ts'

const [command = 'run', ...options] = process.argv.slice(2)
const { files, omitted } = selectTests(ROOT, lastReleaseCommit)
for (const folder of omitted) console.log(`${folder} is affected, but too slow for this run. Use: pnpm test ${folder}`)
console.log(`The slow tests of the folders that have changed since ${lastRelease}, and those that always run:`)

// Ignore Ctrl-C and wait for vitest, which also receives the signal and needs time to stop its workers.
process.on('SIGINT', () => {})

// With this project filter, a quick file runs only its [slow] cases. vitest matches each path as a substring, which can
// add a file whose path ends with a selected one, but cannot omit one.
const { status, error } = spawnSync('vitest', [command, '--project=!quick', ...files, ...options], {
  cwd: ROOT,
  stdio: 'inherit',
})
if (error) throw error
process.exitCode = status ?? 1
