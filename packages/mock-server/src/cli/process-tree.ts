// Kills a command together with its descendants, such as the program that `npm run` starts.
//
// A process group would need `detached`, which takes the terminal away from the command. Ctrl-Z, a password prompt and
// a CI runner's kill of the group would then miss it. So this follows the parent IDs instead. An orphan has lost its
// parent ID, as when Ctrl-C ends only its shell, and is recognized by a variable that it inherited. On Windows and
// macOS, it can survive.
import { type ChildProcess, execFileSync, spawnSync } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { messageOf } from '@freshread/core/apiserver'
import { printError } from '../lib/terminal.ts'

interface ProcessEntry {
  readonly pid: number
  readonly parent: number
  /** Whether its environment has the tree's variable. */
  readonly isMarked: boolean
}

let trees = 0

/** The processes of one command. */
export class ProcessTree {
  // The name is unique, so that a nested `freshread explore` does not overwrite it.
  readonly #variable = `FRESHREAD_TREE_${process.pid}_${++trees}`
  /** Add these variables to the command's environment. */
  readonly env: NodeJS.ProcessEnv = { [this.#variable]: '1' }

  /** Kills the command and its descendants. It blocks, so that the server handles none of their requests meanwhile. */
  kill(command: ChildProcess): void {
    // After the command has exited, its ID may belong to another process.
    const root = command.exitCode === null && command.signalCode === null ? command.pid : undefined
    try {
      if (process.platform !== 'win32') killOnPosix(root, `${this.#variable}=`)
      else if (root !== undefined) killOnWindows(root)
    } catch (error) {
      printError(`freshread: the processes that ${command.spawnfile} started may still run: ${messageOf(error)}`)
    }
    command.kill('SIGKILL')
  }
}

function killOnWindows(root: number): void {
  // Without the full path, Windows would search the working directory first.
  const taskkill = join(process.env['SystemRoot'] ?? 'C:\\Windows', 'System32', 'taskkill.exe')
  const { error, status } = spawnSync(taskkill, ['/pid', String(root), '/t', '/f'], {
    stdio: 'ignore',
    windowsHide: true,
  })
  if (error) throw error
  // It exits with a higher code if one of the processes has just ended by itself.
  if (status === 1) throw new Error('taskkill /t exited with code 1')
}

function killOnPosix(root: number | undefined, mark: string): void {
  const killed = new Set<number>()
  // Repeat, because a process can start another between the listing and the signal.
  for (let before = -1; before < killed.size;) {
    before = killed.size
    const entries = process.platform === 'linux' ? listFromProc(mark) : listFromPs(mark)
    const marked = entries.filter(({ pid, isMarked }) => isMarked || pid === root)
    // Parents come first, or a shell would see its child end and start its next command.
    const tops = marked.filter(({ parent }) => !marked.some(({ pid }) => pid === parent))
    // Iterating a Set also visits the entries that the loop adds.
    const tree = new Set(tops)
    for (const { pid } of tree) {
      for (const entry of entries) if (entry.parent === pid) tree.add(entry)
      if (killed.has(pid)) continue
      killed.add(pid)
      try {
        process.kill(pid, 'SIGKILL')
      } catch (error) {
        const { code } = error as NodeJS.ErrnoException
        if (code !== 'ESRCH') printError(`freshread: cannot kill the command's process ${pid}: ${code}`)
      }
    }
  }
}

/** Lists the processes without `ps`, which slim container images lack. */
function listFromProc(mark: string): ProcessEntry[] {
  const own = statOf('self')
  return readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .map((pid) => {
      const { parent, session, startTime } = statOf(pid)
      // A daemon that has left both its parent and the session is meant to outlive the command.
      const isCandidate = session === own.session && startTime >= own.startTime
      return { pid: Number(pid), parent, isMarked: isCandidate && readProc(pid, 'environ').includes(mark) }
    })
}

/** Returns the fields 4, 6 and 22 of proc_pid_stat(5). They follow the name, which can contain any character. */
function statOf(pid: string): { readonly parent: number; readonly session: number; readonly startTime: number } {
  const stat = readProc(pid, 'stat')
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ')
  return { parent: Number(fields[1]), session: Number(fields[3]), startTime: Number(fields[19]) }
}

/** Returns an empty string if the process has ended, or belongs to another user. */
function readProc(pid: string, file: string): string {
  try {
    return readFileSync(`/proc/${pid}/${file}`, 'latin1')
  } catch {
    return ''
  }
}

function listFromPs(mark: string): ProcessEntry[] {
  // On macOS and the BSDs, `e` appends the environment to the command.
  const output = execFileSync('ps', ['axeww', '-o', 'pid=', '-o', 'ppid=', '-o', 'pgid=', '-o', 'command='], {
    encoding: 'latin1',
    maxBuffer: Infinity,
  })
  const rows = [...output.matchAll(/^ *(\d+) +(\d+) +(\d+) (.*)$/gm)]
  const ownGroup = rows.find(([, pid]) => Number(pid) === process.pid)?.[3]
  return rows.map(([, pid, parent, group, command]) => ({
    pid: Number(pid),
    parent: Number(parent),
    isMarked: group === ownGroup && command!.includes(mark),
  }))
}
