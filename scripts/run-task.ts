// Usage: node scripts/run-task.ts GROUP [--no-build] [TASK [ARGUMENT]...]
// Runs a task or a set from tasks.ts, and stops at the first failure. It builds before the first task that needs it.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { spawnSync } from 'cross-spawn'
import { ROOT } from './packaging/workspace.ts'
import { groups, type Task } from './tasks.ts'

const [groupName = '', ...rest] = process.argv.slice(2)
let isBuilt = rest[0] === '--no-build'
const [name = 'default', ...taskArguments] = rest.slice(isBuilt ? 1 : 0)
const group = groups[groupName]
if (!group) throw new Error(`Unknown group "${groupName}"; expected one of ${Object.keys(groups).join(', ')}`)
const tasks = new Map(Object.entries(group.tasks))
const sets = new Map(Object.entries(group.sets ?? {}))

// Ignore Ctrl-C and wait for the command, which also receives the signal and may need time to stop its servers.
process.on('SIGINT', () => {})

const task = tasks.get(name)
const set = sets.get(name)
if (task) runTask(task, taskArguments)
else if (set && taskArguments.length === 0) runSet(set)
else if (name === '--help') console.log(usage())
else {
  const problem = set ? `The set "${name}" takes no arguments` : `Expected a task, got "${rest.join(' ')}"`
  console.error(`${problem}.\n\n${usage()}`)
  process.exitCode = 2
}

function runSet(names: readonly string[]): void {
  // The tasks share one set of tarballs.
  if (!process.env['FRESHREAD_PACK_CACHE']) {
    const cache = mkdtempSync(join(tmpdir(), 'freshread-tarballs-'))
    process.env['FRESHREAD_PACK_CACHE'] = cache
    process.on('exit', () => rmSync(cache, { recursive: true, force: true }))
  }
  for (const member of names) {
    const start = performance.now()
    runTask(tasks.get(member)!, [])
    console.log(`${groupName} ${member}: passed in ${Math.round((performance.now() - start) / 1000)} s`)
  }
}

function runTask({ commands, needsBuild }: Task, extra: readonly string[]): void {
  if (needsBuild && !isBuilt) {
    run(['pnpm', 'build'])
    isBuilt = true
  }
  for (const command of commands) run([...command.split(' '), ...(command === commands.at(-1) ? extra : [])])
}

function run([command = '', ...args]: readonly string[]): void {
  const { status, signal, error } = spawnSync(command, args, { cwd: ROOT, stdio: 'inherit' })
  if (status === 0) return
  console.error(`FAILED: ${[command, ...args].join(' ')} (${error?.message ?? signal ?? `exit code ${status}`})`)
  process.exit(status ?? 1)
}

function usage(): string {
  const rows = [
    ...[...tasks].map(([key, { purpose, needsBuild }]) => [key, needsBuild ? `${purpose} (builds first)` : purpose]),
    ...[...sets].map(([key, names]) => [key, `Runs ${names.join(', ')}`]),
  ]
  const lines = rows.map(([key = '', text]) => `  ${key.padEnd(18)}${text}`)
  return [`Usage: pnpm ${groupName} [--no-build] TASK [ARGUMENT]...`, ...lines].join('\n')
}
