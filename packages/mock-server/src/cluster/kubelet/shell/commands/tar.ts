import { packTar, unpackTar, type ParsedTarEntryWithData, type TarEntry } from 'modern-tar'
import { toText } from '../../runtime/bytes.ts'
import type { FileSystem } from '../../runtime/file-system.ts'
import { Pipe } from '../../runtime/pipe.ts'
import type { Process } from '../../runtime/process.ts'
import { normalizePath, splitPath, type FileEntry } from '../../runtime/volume.ts'
import { forEachPath, openInput, openOutput, parseInteger, parseOptions, writeLines } from '../command.ts'
import { compress, decompress } from './gzip.ts'

const BLOCK_BYTES = 512
const GZIP_MAGIC = 0x1f
/**
 * Maps each long option to a short option. `--no-same-owner` and `--no-same-permissions` both map to `o`, which is
 * accepted and ignored.
 */
const LONG_OPTIONS = {
  create: 'c',
  extract: 'x',
  list: 't',
  gzip: 'z',
  file: 'f',
  directory: 'C',
  'strip-components': '#',
  'no-same-owner': 'o',
  'no-same-permissions': 'o',
}

/** Creates, lists and extracts archives, which is how `kubectl cp` moves files. */
export async function tar(process: Process, [first = '', ...args]: readonly string[]): Promise<number> {
  if (first === '--version') {
    writeLines(process.stdout, ['tar (FreshRead)'])
    return 0
  }
  // In the traditional form, such as `tar xfz FILE`, `f` need not be the last letter. Move `f` to the end, so that the
  // next argument is parsed as the file name.
  const flags = first.startsWith('-') ? first : `-${first.replace(/f(.*)/, '$1f')}`
  const { options, operands } = parseOptions([flags, ...args], 'cxtzvmopf:C:#:', LONG_OPTIONS)
  const fs = process.fs.at(options.get('C') ?? '.')
  const file = options.get('f') ?? '-'
  if (options.has('c')) {
    const entries: TarEntry[] = []
    const exitCode = await forEachPath(process, operands, (root) => {
      for (const [path, entry] of fs.walk(root)) entries.push(toTarEntry(path, entry, process.host.clock.now()))
    })
    const archive = await process.host.track(packTar(entries))
    const output = openOutput(process, file === '-' ? '/dev/stdout' : file, false)
    if (options.has('z')) await process.host.track(compress(Pipe.of(archive), output))
    else output.write(archive)
    return exitCode
  }
  if (!options.has('x') && !options.has('t')) throw new Error('expected one of -c, -x and -t')
  const reading = readArchive(openInput(process, file))
  // Do not make `settled()` wait for a read from stdin, because stdin can stay idle indefinitely.
  const archive = await (file === '-' ? reading : process.host.track(reading))
  const strip = parseInteger(options.get('#') ?? '0')
  const isSelected = ({ name }: { name: string }): boolean =>
    operands.length === 0 || operands.some((root) => `${normalizePath(name)}/`.startsWith(`${normalizePath(root)}/`))
  const entries = await process.host.track(unpackTar(archive, { strict: true, strip, filter: isSelected }))
  if (options.has('t') || options.has('v'))
    writeLines(
      process.stdout,
      entries.map(({ header }) => header.name),
    )
  if (options.has('x')) for (const entry of entries) extract(fs, entry)
  return 0
}

function toTarEntry(path: string, entry: FileEntry, time: number): TarEntry {
  const name = path.replace(/^(?:\.\.\/|\/)+/, '') || '.'
  const header = { name, type: entry.type, mode: entry.mode, mtime: new Date(time), size: 0 }
  if (entry.type === 'file') return { header: { ...header, size: entry.data.length }, body: entry.data.slice() }
  return {
    header:
      entry.type === 'symlink' ? { ...header, linkname: entry.target } : { ...header, name: name.replace(/\/?$/, '/') },
  }
}

function extract(fs: FileSystem, { header, data = new Uint8Array() }: ParsedTarEntryWithData): void {
  const { type = 'file', linkname = '' } = header
  const path = `.${normalizePath(header.name)}`
  const mode = (header.mode ?? 0o644) & 0o7777
  fs.mkdir(splitPath(path)[0])
  if (type === 'directory') fs.put(path, { type, mode })
  else if (type === 'symlink') fs.put(path, { type, mode, target: linkname })
  else fs.put(path, { type: 'file', mode, data: type === 'link' ? fs.readFile(`.${normalizePath(linkname)}`) : data })
}

/** Reads up to the end-of-archive marker rather than EOF, because clients of the v4 exec protocol cannot close stdin. */
async function readArchive(source: Pipe): Promise<Uint8Array> {
  const input = (await source.peek()) === GZIP_MAGIC ? gunzip(source) : source
  const archive = new Pipe()
  for (;;) {
    const header = await readExactly(input, BLOCK_BYTES)
    if (header.every((byte) => byte === 0)) break
    const size = parseInt(toText(header.subarray(124, 136)), 8)
    if (!(size >= 0)) throw new Error('this does not look like a tar archive')
    archive.write(header)
    archive.write(await readExactly(input, Math.ceil(size / BLOCK_BYTES) * BLOCK_BYTES))
  }
  archive.write(new Uint8Array(2 * BLOCK_BYTES))
  archive.end()
  return archive.bytes()
}

async function readExactly(input: Pipe, length: number): Promise<Uint8Array> {
  const result = new Pipe()
  for (let remaining = length; remaining > 0;) {
    const chunk = await input.read(remaining)
    if (!chunk) throw new Error('unexpected end of archive')
    result.write(chunk)
    remaining -= chunk.length
  }
  result.end()
  return result.bytes()
}

/** Decompresses a stream. On an error, the output ends early and the reader reports a truncated archive. */
function gunzip(input: Pipe): Pipe {
  const output = new Pipe()
  const end = (): void => output.end()
  decompress(input, output).then(end, end)
  return output
}
