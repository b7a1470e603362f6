// A server in its own process, which a test can suspend.
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { onTestFinished } from 'vitest'

const CLI = join(import.meta.dirname, '../../mock-server/src/cli/main.ts')

export interface ServerProcess {
  readonly url: string
  readonly child: ChildProcess
}

/** Runs `freshread serve` on a free port until the current test ends. */
export async function spawnServer(...flags: string[]): Promise<ServerProcess> {
  const args = ['--conditions=@freshread/source', CLI, 'serve', '--port', '0', '--json', ...flags]
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] })
  onTestFinished(() => void child.kill('SIGKILL'))
  const [line] = (await once(createInterface(child.stdout), 'line')) as [string]
  return { url: (JSON.parse(line) as { url: string }).url, child }
}
