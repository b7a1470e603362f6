// Each of the doctor's connections loads the kubeconfig again, but a pipe can be read only once. Later connections would
// find it empty and, in a pod, use the pod's own cluster. So the content of pipes is kept in memory.
import { existsSync, statSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { basename, delimiter, dirname, resolve } from 'node:path'
import type { KubeconfigOptions } from '@freshread/client/node'
import { decodeText, messageOf } from '@freshread/core/apiserver'
import { parseDocuments } from '../../server/load/documents.ts'

const PATH_FIELDS = ['certificate-authority', 'client-certificate', 'client-key', 'tokenFile']

type Kind = 'cluster' | 'user' | 'context'
type Fields = Record<string, unknown>
type Entry = { readonly name?: unknown } & Partial<Record<Kind, Fields>>

interface Source {
  readonly path: string
  readonly isPipe: boolean
  readonly content: Fields
}

export interface Kubeconfig {
  readonly options: KubeconfigOptions
  /** The paths that `options.config` was read from. */
  readonly name: string
}

/** Returns options that select the same context for any number of `connect()` calls. */
export async function loadKubeconfig(flag: string | undefined, context: string | undefined): Promise<Kubeconfig> {
  const listed = flag ? [flag] : (process.env['KUBECONFIG'] ?? '').split(delimiter)
  const paths = [...new Set(listed)].filter((path) => existsSync(path))
  const name = paths.join(', ')
  if (!paths.some(isPipe)) return { name, options: { kubeconfig: flag, context } }
  if (paths.length === 1) return { name, options: { config: await read(paths[0]!), trusted: true, context } }
  const sources: Source[] = []
  for (const path of paths) sources.push({ path, isPipe: isPipe(path), content: parse(path, await read(path)) })
  return { name, options: merge(sources, context) }
}

function isPipe(path: string): boolean {
  // An inherited descriptor may also be a terminal or, on macOS, a file whose offset is shared.
  return /^\/dev\/(stdin|fd\/\d+)$/.test(path) || statSync(path).isFIFO()
}

async function read(path: string): Promise<string> {
  try {
    return decodeText(await readFile(path))
  } catch (cause) {
    throw new Error(`cannot load the kubeconfig ${path}: ${messageOf(cause)}`, { cause })
  }
}

function parse(path: string, text: string): Fields {
  try {
    return Object(parseDocuments(text, 'kubeconfig')[0]?.value) as Fields
  } catch {
    // The parser's message could quote a credential.
    throw new Error(`cannot load the kubeconfig ${path}: invalid YAML; check its indentation and quotes`)
  }
}

/** Merges as kubectl does: the first `current-context`, and the first entry of each name, wins. */
function merge(sources: readonly Source[], flag: string | undefined): KubeconfigOptions {
  const context = flag || sources.map(({ content }) => String(content['current-context'] ?? '')).find(Boolean)
  const all = (kind: Kind): Entry[] => sources.flatMap((source) => entriesOf(source, kind))
  const ownerOf = (kind: Kind, wanted: unknown): Source | undefined =>
    sources.find((source) => entriesOf(source, kind).some(({ name }) => name === wanted))

  // Load a regular file by its path if it has all that is needed, so that the client can save new OIDC tokens in it.
  const { cluster, user } = all('context').find(({ name }) => name === context)?.context ?? {}
  const owner = ownerOf('context', context)
  const isComplete = owner && ownerOf('cluster', cluster) === owner && ownerOf('user', user) === owner
  if (isComplete && cluster && !owner.isPipe) return { kubeconfig: owner.path, context }
  const first = (kind: Kind): Entry[] =>
    sources.flatMap((source) => entriesOf(source, kind).filter(({ name }) => ownerOf(kind, name) === source))
  return {
    config: { clusters: first('cluster'), users: first('user'), contexts: first('context') },
    trusted: true,
    context,
  }
}

function entriesOf(source: Source, kind: Kind): Entry[] {
  const list = source.content[`${kind}s`]
  const directory = source.isPipe ? '.' : dirname(source.path)
  const entries = Array.isArray(list) ? (list as (Entry | null)[]) : []
  return entries.map((entry) => ({ ...entry, [kind]: withAbsolutePaths({ ...entry?.[kind] }, directory) }))
}

function withAbsolutePaths(fields: Fields, directory: string): Fields {
  for (const name of PATH_FIELDS) fields[name] &&= resolve(directory, String(fields[name]))
  const exec = Object(fields['exec']) as Fields
  const { command } = exec
  // A bare command is looked up on PATH.
  if (typeof command !== 'string' || command === basename(command)) return fields
  return { ...fields, exec: { ...exec, command: resolve(directory, command) } }
}
