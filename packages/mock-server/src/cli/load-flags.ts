import { resolve } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { pathToFileURL } from 'node:url'
import { InvalidArgumentError, type Command } from 'commander'
import { printWarning } from '../lib/terminal.ts'
import type { KubeServer, KubeServerOptions } from '../server/kube-server.ts'
import { oneEach, trueOrFalse } from './flag-values.ts'
import { progressOn } from './progress.ts'

type CustomKinds = NonNullable<KubeServerOptions['customKinds']>

/** The flags that load objects at startup. */
export interface LoadFlags {
  readonly load?: readonly string[]
  readonly customKind?: CustomKinds
  readonly strict?: boolean
}

export function addLoadFlags(command: Command): Command {
  // Let --load accept several values, so that a shell-expanded glob works. This is possible only if the command has no
  // positional arguments, because --load would consume them.
  const value = command.registeredArguments.length === 0 ? '<file...>' : '<file>'
  return command
    .option(`--load ${value}`, 'Load YAML or JSON from a file, directory, glob or - (stdin); repeatable', oneEach)
    .option('--strict', 'Treat --load warnings, such as unknown fields, as errors')
    .option(
      '--custom-kind <kind>',
      'Serve a kind without a CRD file: tekton.dev/v1/Task[,plural=tasks][,namespaced=false][,status=false]; repeatable',
      customKind,
    )
}

function customKind(text: string, before: CustomKinds = []): CustomKinds {
  const [name = '', ...settings] = text.split(',')
  const [, apiVersion, kind] = /^([^/]+\/[^/]+)\/([^/]+)$/.exec(name) ?? []
  if (apiVersion === undefined || kind === undefined)
    throw new InvalidArgumentError('Expected group/version/Kind, such as tekton.dev/v1/Task.')
  let entry: CustomKinds[number] = { apiVersion, kind }
  for (const setting of settings) {
    const [, field, value = ''] = /^(\w+)=(.*)$/.exec(setting) ?? []
    if (field === 'plural') entry = { ...entry, plural: value }
    else if (field === 'namespaced' || field === 'status') entry = { ...entry, [field]: trueOrFalse(value) }
    else
      throw new InvalidArgumentError(
        `Expected plural=NAME, namespaced=false or status=false, got ${setting}. Repeat the flag for each kind.`,
      )
  }
  return [...before, entry]
}

/** Loads the files of `--load` into the server, and prints progress and warnings. */
export async function loadFromFlags(server: KubeServer, { load = [], strict = false }: LoadFlags): Promise<void> {
  await server.load(await Promise.all([...new Set(load)].map((path) => sourceOf(path, '--load'))), {
    strict,
    onProgress: progressOn(process.stderr),
    onWarning: (message) => printWarning(`freshread: warning: ${message}`),
  })
}

/**
 * Converts a path to a source for `load()`, or reads stdin for `-`. Error messages start with `usage`, which is the
 * flag or command that received the path.
 */
export async function sourceOf(path: string, usage: string): Promise<URL | File> {
  if (path === '') throw new Error(`${usage}: the path is empty`)
  if (/^https?:\/\//.test(path)) throw new Error(`${usage}: cannot download ${path}; pipe it to ${usage} - instead`)
  if (path !== '-') return pathToFileURL(resolve(path))
  const bytes = await buffer(process.stdin)
  if (bytes.length === 0) throw new Error(`${usage} -: stdin is empty; check the command that writes to it`)
  return new File([bytes], 'stdin')
}
