import { readFileSync } from 'node:fs'
import { basename, dirname, resolve } from 'node:path'
import { decodeLossyText, decodeText } from '@freshread/core/apiserver'
import { findMistake } from '../../api/apply/manifest-text.ts'
import { codedError } from '../../lib/coded-error.ts'
import { messageOf } from '../../lib/platform.ts'
import { tildeRemedy } from './tilde.ts'
import type { Entry, Kubeconfig, User } from './types.ts'
import { parseYaml } from './yaml.ts'

type Fields = Record<string, unknown>
type Origin = Pick<Entry<unknown>, 'file' | 'isInline'>

const PATH_FIELDS = ['certificate-authority', 'client-certificate', 'client-key', 'tokenFile']

/** Detects file content that was passed where a path belongs, by its line breaks, JSON, private key or long base64. */
const CONTENT = /\n|\{\s*"|PRIVATE KEY|[\w+=-]{80}/

/** A path for an error message. Content that was mistaken for a path is hidden, because it holds credentials. */
export function describePath(path: string): string {
  return CONTENT.test(path) ? "<a file's content instead of its path>" : path
}

/** Reads a kubeconfig and makes its paths absolute. As in kubectl, unused entries may be incomplete. */
export function readKubeconfig(file: string): Kubeconfig {
  try {
    return parseKubeconfig(readFile(file), file)
  } catch (cause) {
    const isMissing = (cause as NodeJS.ErrnoException).code === 'ENOENT'
    const problem = `connect: cannot load the kubeconfig ${describePath(file)}: ${messageOf(cause)}`
    const message = [problem, isMissing && tildeRemedy(file)].filter(Boolean).join('; ')
    throw codedError(isMissing ? 'ERR_KUBECONFIG_NOT_FOUND' : 'ERR_KUBECONFIG_INVALID', message, { cause })
  }
}

export function parseKubeconfig(bytes: Buffer, file: string): Kubeconfig {
  return kubeconfigOf(parseYaml(decodeText(bytes)), { file })
}

export function kubeconfigOf(document: unknown, origin: Origin): Kubeconfig {
  const config = (normalize(document) ?? {}) as Fields
  const { clusters, users, contexts, 'current-context': current } = config
  const mistake = hasNoBreakSpace(config) || String(current).endsWith('\xa0') ? findMistake('\xa0') : undefined
  return {
    currentContext: current?.toString(),
    clusters: entriesOf(clusters, 'cluster', origin),
    users: entriesOf(users, 'user', origin),
    contexts: entriesOf(contexts, 'context', origin),
    remedy: mistake && `In ${origin.file}, ${mistake.remedy}`,
  }
}

/** YAML does not count a no-break space as white space, so it becomes part of a key, or joins a key to its value. */
function hasNoBreakSpace(value: unknown): boolean {
  if (typeof value === 'string') return /^\xa0|^[\w-]+:\xa0/.test(value)
  const fields = Object.entries(Object(value) as Fields).filter(([name]) => name !== 'extension')
  return fields.some(([name, field]) => name.includes('\xa0') || hasNoBreakSpace(field))
}

/** Reads a file. If the path looks like secret content, Node's error is replaced, because it quotes the path. */
function readFile(path: string): Buffer {
  try {
    return readFileSync(path)
  } catch (error) {
    const { code = 'UNKNOWN' } = error as NodeJS.ErrnoException
    throw CONTENT.test(path) ? codedError(code, code) : error
  }
}

/** Drops null fields and turns numbers into strings. A kubeconfig has nulls and numbers only in its extensions. */
function normalize(value: unknown): unknown {
  if (typeof value === 'number') return String(value)
  if (typeof value !== 'object' || value === null) return value
  // Other YAML libraries return bytes for `!!binary`.
  if (ArrayBuffer.isView(value)) return new TextDecoder().decode(value)
  if (Array.isArray(value)) return value.map((item) => normalize(item) ?? '')
  const fields = Object.entries(value).filter(([, field]) => field !== null)
  return Object.fromEntries(fields.map(([name, field]) => [name, name === 'extension' ? field : normalize(field)]))
}

function entriesOf<T>(list: unknown, kind: string, origin: Origin): Entry<T>[] {
  if (!Array.isArray(list)) return []
  return list.map((entry: Fields) => ({
    name: String(entry['name'] ?? ''),
    ...origin,
    value: withAbsolutePaths(entry[kind] ?? {}, origin.isInline ? '.' : dirname(origin.file)) as T,
  }))
}

function withAbsolutePaths(entry: object, directory: string): Fields {
  const fields: Fields = { ...entry }
  for (const name of PATH_FIELDS) fields[name] &&= resolve(directory, String(fields[name]))
  const { exec } = entry as User
  // A bare command is looked up on PATH.
  if (typeof exec?.command === 'string' && exec.command !== basename(exec.command)) {
    fields['exec'] = { ...exec, command: resolve(directory, exec.command) }
  }
  return fields
}

/** Reads a token, certificate or key file. If it is not text, the checks of its content say what it should be. */
export function readReferencedFile(field: string, path: string): string {
  try {
    return decodeLossyText(readFile(path))
  } catch (cause) {
    const { code = 'UNKNOWN' } = cause as NodeJS.ErrnoException
    const remedy = tildeRemedy(path) ?? 'restore the file or correct the kubeconfig'
    const message = `Cannot read the ${field} ${describePath(path)} (${code}); ${remedy}`
    throw codedError(code, message, { cause })
  }
}

export type PemFields<Field extends string> = {
  readonly [Name in NoInfer<Field | `${Field}-data`>]?: string | undefined
}

/** The PEM text in the file that `field` names, or in the base64 of `field-data`. */
export function readPem<Field extends string>(
  entry: PemFields<Field>,
  field: Field,
  read: typeof readReferencedFile = readReferencedFile,
): string | undefined {
  const [path, data] = [entry[field], entry[`${field}-data`]]
  if (path) return read(field, path)
  // Accept an array of byte values instead of base64, as kubectl does.
  if (Array.isArray(data)) return Buffer.from(data.map(Number)).toString()
  return data ? Buffer.from(String(data), 'base64').toString() : undefined
}
