import type { Process } from '../kubelet/runtime/process.ts'
import { MAX_VOLUME_BYTES } from '../kubelet/runtime/volume.ts'
import { openOutput, UnsupportedError } from '../kubelet/shell/command.ts'

const SIZE_SUFFIXES = ['', 'K', 'M', 'G']
/** The maximum number of bytes that one call of `getRandomValues` can fill. */
const RANDOM_CHUNK_BYTES = 65_536

/**
 * Supports `dd if=/dev/zero|/dev/random|/dev/urandom [of=FILE] [bs=SIZE] count=N`, which tests use to create a file to
 * download.
 */
export async function dd(process: Process): Promise<number> {
  const operands = new Map<string, string>()
  for (const operand of process.command.slice(1)) {
    const [, name, value = ''] = /^(if|of|bs|count)=(.*)$/s.exec(operand) ?? []
    if (!name) throw new UnsupportedError(`operand ${operand}`)
    operands.set(name, value)
  }
  const { if: input = '/dev/stdin', of: output = '/dev/stdout', bs = '512', count } = Object.fromEntries(operands)
  if (!/^\/dev\/(?:zero|u?random)$/.test(input)) throw new UnsupportedError(`reading ${input}`)
  if (count === undefined) throw new UnsupportedError('copying without a count')
  const blocks = parseSize(count)
  const size = parseSize(bs) * blocks
  if (size > MAX_VOLUME_BYTES) throw new Error(`${size} bytes exceed the simulated limit of ${MAX_VOLUME_BYTES}`)
  const data = new Uint8Array(size)
  if (input !== '/dev/zero') fillRandomly(data)
  openOutput(process, output, false).write(data)
  process.stderr.write(`${blocks}+0 records in\n${blocks}+0 records out\n`)
  return 0
}

function parseSize(text: string): number {
  const [, digits, suffix = ''] = /^(\d+)([kKMG]?)$/.exec(text) ?? []
  if (!digits) throw new UnsupportedError(`the size "${text}"`)
  return Number(digits) * 1024 ** SIZE_SUFFIXES.indexOf(suffix.toUpperCase())
}

function fillRandomly(data: Uint8Array<ArrayBuffer>): void {
  for (let at = 0; at < data.length; at += RANDOM_CHUNK_BYTES) {
    crypto.getRandomValues(data.subarray(at, at + RANDOM_CHUNK_BYTES))
  }
}
