import { readFileSync } from 'node:fs'
import { basename, dirname, resolve } from 'node:path'
import { messageOf } from '../../lib/platform.ts'
import type { Entry, Kubeconfig, User } from './types.ts'
import { decodeText, parseYaml } from './yaml.ts'

type Fields = Record<string, unknown>

const PATH_FIELDS = ['certificate-authority', 'client-certificate', 'client-key', 'tokenFile']

/** Reads one file and makes its paths absolute. As in kubectl, an incomplete entry matters only once it is used. */
export function readKubeconfig(file: string): Kubeconfig {
  try {
    const document = normalize(parseYaml(decodeText(readFileSync(file)))) ?? {}
    const { clusters, users, contexts, 'current-context': current } = document as Fields
    return {
      currentContext: current?.toString(),
      clusters: entriesOf(clusters, 'cluster', file),
      users: entriesOf(users, 'user', file),
      contexts: entriesOf(contexts, 'context', file),
    }
  } catch (cause) {
    throw new Error(`connect: cannot load the kubeconfig ${file}: ${messageOf(cause)}`, { cause })
  }
}

/** Drops null fields and turns numbers into strings, since the format has neither outside its extensions. */
function normalize(value: unknown): unknown {
  if (typeof value === 'number') return String(value)
  if (typeof value !== 'object' || value === null) return value
  // A `!!binary` scalar.
  if (Buffer.isBuffer(value)) return value.toString()
  if (Array.isArray(value)) return value.map((item) => normalize(item) ?? '')
  const fields = Object.entries(value).filter(([, field]) => field !== null)
  return Object.fromEntries(fields.map(([name, field]) => [name, name === 'extension' ? field : normalize(field)]))
}

function entriesOf<T>(list: unknown, kind: string, file: string): Entry<T>[] {
  if (!Array.isArray(list)) return []
  return list.map((entry: Fields) => ({
    name: String(entry['name'] ?? ''),
    file,
    value: withAbsolutePaths(entry[kind] ?? {}, dirname(file)) as T,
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

/** Reads a file that a kubeconfig refers to. */
export function readReferencedFile(field: string, path: string): string {
  try {
    return readFileSync(path, 'utf8')
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException
    const message = `Cannot read the ${field} ${path} (${code}); restore the file or correct the kubeconfig`
    throw Object.assign(new Error(message, { cause }), { code })
  }
}

/** The PEM text in the file that `field` names, or in the base64 of `field-data`. */
export function readPem<Field extends string>(
  entry: { readonly [Name in NoInfer<Field | `${Field}-data`>]?: string | undefined },
  field: Field,
): string | undefined {
  const [path, data] = [entry[field], entry[`${field}-data`]]
  if (path) return readReferencedFile(field, path)
  return data ? Buffer.from(data, 'base64').toString() : undefined
}
