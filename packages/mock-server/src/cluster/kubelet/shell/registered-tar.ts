// `copyToPod()` needs the list that `tar -v` prints. A test's own `tar` often just reads the archive, and prints nothing.
import { unpackTar } from 'modern-tar'
import type { ContainerFunction, ContainerOutput } from '../container-api.ts'
import { concatBytes } from '../runtime/bytes.ts'
import { runFunction, type Process } from '../runtime/process.ts'
import { writeLines } from './command.ts'

export function isCopyToPod({ command }: Process): boolean {
  return command.slice(0, 4).join(' ') === 'tar -xmf - -C' && command[5] === '-v'
}

/** Lists the archive on behalf of a function that reads all of it and succeeds silently. */
export async function runRegisteredTar(run: ContainerFunction, process: Process): Promise<number> {
  const chunks: Uint8Array[] = []
  let isSilent = true
  const watch = (output: ContainerOutput): ContainerOutput => ({
    write(data) {
      isSilent = false
      output.write(data)
    },
  })
  process.stdin.onRead = (chunk) => void chunks.push(chunk)
  const exitCode = await runFunction(run, { ...process, stdout: watch(process.stdout), stderr: watch(process.stderr) })
  if (exitCode !== 0 || !isSilent) return exitCode
  // An incomplete archive has no list, so its copy fails.
  const entries = await process.host.track(unpackTar(concatBytes(chunks), { strict: true })).catch(() => [])
  writeLines(
    process.stdout,
    entries.map(({ header }) => header.name),
  )
  return 0
}
