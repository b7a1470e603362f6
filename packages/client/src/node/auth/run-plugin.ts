import type { SpawnOptions } from 'node:child_process'
import { once } from 'node:events'
import type { Socket } from 'node:net'
import type { Readable } from 'node:stream'
import { setTimeout } from 'node:timers/promises'
import { isatty } from 'node:tty'
import { decodeText } from '../kubeconfig/yaml.ts'

const MAX_OUTPUT_BYTES = 16 * 2 ** 20
const MAX_QUOTED_STDERR = 2000

/** A browser that the plugin has started can hold its stderr open indefinitely. */
const STDERR_GRACE_MS = 200

type PluginOptions = Pick<SpawnOptions, 'env' | 'shell'> & { readonly interactive?: boolean }

/** Returns a command's output, and shows its stderr as it is written. The command does not keep the process alive. */
export async function runPlugin(
  command: string,
  args: readonly string[],
  { interactive, ...options }: PluginOptions,
): Promise<string> {
  // On Windows, many plugins are .cmd files, which Node's own spawn() cannot start.
  const { default: spawn } = await import('cross-spawn')
  const child = spawn(command, args, {
    ...options,
    stdio: [interactive ? 'inherit' : 'ignore', 'pipe', interactive && isatty(2) ? 'inherit' : 'pipe'],
  })
  // Without a pid the command did not start, and this rejects with the reason.
  if (!child.pid) await once(child, 'spawn')
  let stderr = ''
  child.stderr?.setEncoding('utf8').on('data', (text: string) => {
    process.stderr.write(text)
    stderr = (stderr + text).slice(-MAX_QUOTED_STDERR)
  })
  for (const handle of [child, child.stdout, child.stderr]) (handle as Partial<Socket> | null)?.unref?.()
  const closed = new Promise((resolve) => child.once('close', resolve))
  const kill = (): void => void child.kill()
  process.once('exit', kill)
  try {
    const [[code, signal], output] = await Promise.all([once(child, 'exit'), readOutput(child.stdout!)])
    if (code === 0) return output
    await Promise.race([closed, setTimeout(STDERR_GRACE_MS, undefined, { ref: false })])
    throw new Error(`${signal ? `signal ${signal}` : `exit code ${code}`}${stderr.trim() && `: ${stderr.trim()}`}`)
  } finally {
    process.off('exit', kill)
    kill()
  }
}

async function readOutput(stdout: Readable): Promise<string> {
  const chunks: Buffer[] = []
  let size = 0
  for await (const chunk of stdout as AsyncIterable<Buffer>) {
    size += chunk.length
    if (size > MAX_OUTPUT_BYTES) throw new RangeError('its output exceeds 16 MiB')
    chunks.push(chunk)
  }
  return decodeText(Buffer.concat(chunks))
}
