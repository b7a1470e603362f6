// Supports `copyToPod()` for images that register their own `tar` command. `copyToPod()` needs the file list that
// `tar -v` prints, but a registered `tar` command often prints nothing.
import { unpackTar } from 'modern-tar'
import { concatBytes } from '../../../lib/concat-bytes.ts'
import type { ContainerFunction, ContainerOutput } from '../container-api.ts'
import { runFunction, type Process } from '../runtime/process.ts'
import { writeLines } from './command.ts'

export function isCopyToPod({ command }: Process): boolean {
  return command.slice(0, 4).join(' ') === 'tar -xmf - -C' && command[5] === '-v'
}

/**
 * Runs a registered `tar` command. If the command reads the whole archive and succeeds without output, this function
 * prints the archive's file list on its behalf.
 */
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
  // Print no list for an incomplete archive, so that the copy fails.
  const entries = await process.host.track(unpackTar(concatBytes(chunks), { strict: true })).catch(() => [])
  writeLines(
    process.stdout,
    entries.map(({ header }) => header.name),
  )
  return 0
}
