import type { ContainerOutput } from '../../container-api.ts'
import { Pipe } from '../../runtime/pipe.ts'
import type { Process } from '../../runtime/process.ts'
import { forEachInput, openOutput, parseOptions, type Commands } from '../command.ts'

export const gzipCommands: Commands = {
  gzip,
  gunzip: (process, args) => gzip(process, ['-d', ...args]),
  zcat: (process, args) => gzip(process, ['-dc', ...args]),
}

function gzip(process: Process, args: readonly string[]): Promise<number> {
  const { options, operands } = parseOptions(args, 'cdfkn123456789')
  const decompresses = options.has('d')
  return forEachInput(process, operands, async (input, path) => {
    const isInPlace = path !== '-' && !options.has('c')
    if (isInPlace && decompresses && !path.endsWith('.gz')) throw new Error(`${path}: unknown suffix`)
    const output = isInPlace
      ? openOutput(process, decompresses ? path.slice(0, -3) : `${path}.gz`, false)
      : process.stdout
    // Read the whole input before calling `track`. `settled()` waits for tracked work, and would hang if that work were
    // waiting for an idle stdin.
    const data = Pipe.of(await input.bytes())
    await process.host.track((decompresses ? decompress : compress)(data, output))
    if (isInPlace && !options.has('k')) process.fs.remove(path)
  })
}

export function compress(input: Pipe, output: ContainerOutput): Promise<void> {
  return transform(input, new CompressionStream('gzip'), output)
}

export function decompress(input: Pipe, output: ContainerOutput): Promise<void> {
  return transform(input, new DecompressionStream('gzip'), output)
}

function transform(
  input: Pipe,
  codec: CompressionStream | DecompressionStream,
  output: ContainerOutput,
): Promise<void> {
  const source = new ReadableStream<BufferSource>({
    async pull(controller) {
      const chunk = await input.read()
      if (chunk) controller.enqueue(chunk.slice())
      else controller.close()
    },
  })
  return source.pipeThrough(codec).pipeTo(new WritableStream({ write: (chunk: Uint8Array) => output.write(chunk) }))
}
