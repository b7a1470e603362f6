import { bytesToHex } from '@noble/hashes/utils.js'
import { pause } from '@freshread/core/apiserver'
import { md5 } from '@noble/hashes/legacy.js'
import { sha256 } from '@noble/hashes/sha2.js'
import { concatBytes } from '../../../../lib/concat-bytes.ts'
import { decodeBase64 } from '../../../../lib/go/base64.ts'
import { NEWLINE, splitLines, toText } from '../../runtime/bytes.ts'
import type { Process } from '../../runtime/process.ts'
import { MAX_VOLUME_BYTES } from '../../runtime/volume.ts'
import {
  UnsupportedError,
  forEachInput,
  openOutput,
  parseInteger,
  parseOptions,
  type Command,
  type Commands,
} from '../command.ts'

const FOLLOW_INTERVAL_MS = 1000
/** The maximum number of bytes that one call of `crypto.getRandomValues` can fill. */
const DEVICE_CHUNK_BYTES = 65_536

/** Commands that handle their input as bytes. */
export const streamCommands: Commands = {
  cat: (process, args) =>
    forEachInput(process, parseOptions(args, 'u').operands, async (input) => {
      for await (const chunk of input) process.stdout.write(chunk)
    }),
  async tee(process, args) {
    const { options, operands } = parseOptions(args, 'a')
    const outputs = [process.stdout, ...operands.map((path) => openOutput(process, path, options.has('a')))]
    for await (const chunk of process.stdin) for (const output of outputs) output.write(chunk)
  },
  head(process, args) {
    const { options, operands } = parseOptions(withCountOption(args), 'n:c:q')
    const countsBytes = options.has('c')
    const count = parseInteger(options.get('c') ?? options.get('n') ?? '10')
    if (count < 0) throw new UnsupportedError('a negative count')
    if (countsBytes && /^\/dev\/(?:zero|u?random)$/.test(operands[0] ?? ''))
      return readDevice(process, operands[0]!, count)
    return forEachInput(process, operands, async (input) => {
      for (let remaining = count; remaining > 0;) {
        const chunk = await (countsBytes ? input.read(remaining) : input.readLineBytes())
        if (!chunk) return
        process.stdout.write(chunk)
        remaining -= countsBytes ? chunk.length : 1
      }
    })
  },
  async tail(process, args) {
    const { options, operands } = parseOptions(withCountOption(args), 'n:c:fFq')
    const count = options.get('c') ?? options.get('n') ?? '10'
    const startOf = (length: number): number =>
      Math.max(0, count[0] === '+' ? parseInteger(count) - 1 : length - Math.abs(parseInteger(count)))
    const offsets = new Map(operands.map((path) => [path, 0]))
    const exitCode = await forEachInput(process, operands, async (input, path) => {
      const bytes = await input.bytes()
      const lines = options.has('c') ? undefined : [...splitLines(bytes)]
      process.stdout.write(
        lines ? concatBytes(lines.slice(startOf(lines.length))) : bytes.subarray(startOf(bytes.length)),
      )
      offsets.set(path, bytes.length)
    })
    if (options.has('F') || (options.has('f') && exitCode === 0)) await follow(process, offsets)
    return exitCode
  },
  wc(process, args) {
    const { options, operands } = parseOptions(args, 'lwc')
    const counters = Object.entries<(bytes: Uint8Array) => number>({
      l: (bytes) => bytes.reduce((lines, byte) => lines + Number(byte === NEWLINE), 0),
      w: (bytes) => toText(bytes).match(/\S+/g)?.length ?? 0,
      c: (bytes) => bytes.length,
    }).filter(([letter]) => options.size === 0 || options.has(letter))
    return forEachInput(process, operands, async (input, path) => {
      const bytes = await input.bytes()
      process.stdout.write(
        `${counters.map(([, count]) => count(bytes)).join(' ')}${operands.length > 0 ? ` ${path}` : ''}\n`,
      )
    })
  },
  base64(process, args) {
    const { options, operands } = parseOptions(args, 'dw:', { decode: 'd', wrap: 'w' })
    const width = parseInteger(options.get('w') ?? '76')
    return forEachInput(process, operands, async (input) => {
      if (options.has('d')) return process.stdout.write(decodeBase64(await input.text()))
      const text = (await input.bytes()).toBase64()
      process.stdout.write(width > 0 ? text.replaceAll(new RegExp(`.{1,${width}}`, 'g'), '$&\n') : text)
    })
  },
  md5sum: checksum(md5),
  sha256sum: checksum(sha256),
}

function checksum(hash: (bytes: Uint8Array) => Uint8Array): Command {
  return (process, args) =>
    forEachInput(process, parseOptions(args, '').operands, async (input, path) =>
      process.stdout.write(`${bytesToHex(hash(await input.bytes()))}  ${path}\n`),
    )
}

/** Rewrites the short count option of `head` and `tail`, such as `-5`, to `-n5`. */
function withCountOption(args: readonly string[]): string[] {
  return args.map((arg, index) => (index === 0 ? arg.replace(/^-(?=\d+$)/, '-n') : arg))
}

function readDevice({ stdout }: Process, path: string, length: number): void {
  if (length > MAX_VOLUME_BYTES) throw new Error(`cannot read more than ${MAX_VOLUME_BYTES} bytes from ${path}`)
  for (let remaining = length; remaining > 0; remaining -= DEVICE_CHUNK_BYTES) {
    const chunk = new Uint8Array(Math.min(remaining, DEVICE_CHUNK_BYTES))
    stdout.write(path === '/dev/zero' ? chunk : crypto.getRandomValues(chunk))
  }
}

async function follow({ host, fs, stdout, signal }: Process, offsets: Map<string, number>): Promise<void> {
  // `tail -f /dev/null` is the usual way to keep a container running. That file never changes, so do not start a timer
  // to poll it.
  offsets.delete('/dev/null')
  while (!signal.aborted) {
    await pause(host.clock, offsets.size > 0 ? FOLLOW_INTERVAL_MS : Infinity, signal)
    for (const [path, offset] of offsets) {
      const file = fs.stat(path)
      if (file?.type !== 'file') continue
      stdout.write(file.data.subarray(file.data.length < offset ? 0 : offset))
      offsets.set(path, file.data.length)
    }
  }
}
