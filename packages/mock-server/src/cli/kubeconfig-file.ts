import { isUtf8 } from 'node:buffer'
import { readFile, rename, rm, stat, writeFile } from 'node:fs/promises'
import { deepEqual, messageOf, readDocuments } from '@freshread/core/apiserver'
import { toYAML } from '../apiserver/wire/yaml.ts'
import { fieldsAt, listAt, type Fields } from '../apiserver/resources/fields.ts'
import { kubeconfigFor } from '../hosts/kubeconfig.ts'

/**
 * Every FreshRead release starts a generated kubeconfig with this YAML comment. A file that starts with it may still have
 * been edited by the user.
 */
const MARK = '# Made by freshread'
const HEADER = `${MARK}. Deleted when the server exits.`
const NAME = 'freshread'

/**
 * The address and credential fields of FreshRead's cluster and user entries. They can change with each server start, so
 * a difference in them does not count as the user's edit.
 */
const ACCESS_FIELDS: ReadonlySet<string> = new Set([
  'server',
  'certificate-authority-data',
  'insecure-skip-tls-verify',
  'token',
  'client-certificate-data',
  'client-key-data',
])

/** A kubeconfig that the user has changed. */
interface Edited {
  readonly config: Fields
  readonly comments: readonly string[]
}

/**
 * Writes a kubeconfig atomically. If the user has edited the existing file, only FreshRead's cluster and user entries
 * are replaced.
 *
 * @returns a function that deletes the file, unless it holds the user's edits
 * @throws Error if the existing file was not written by FreshRead, or lists other clusters
 */
export async function writeKubeconfig(file: string, kubeconfig: string): Promise<() => Promise<void>> {
  const edited = await readEdited(file)
  const pristine = `${HEADER}\n${kubeconfig}`
  const draft = `${file}.${process.pid}`
  try {
    await writeFile(draft, edited === undefined ? pristine : merge(edited, parse(kubeconfig)), { mode: 0o600 })
  } catch (error) {
    throw new Error(`--kubeconfig: ${messageOf(error)}`, { cause: error })
  }
  await rename(draft, file)
  return async () => {
    if ((await readFile(file, 'utf8').catch(() => undefined)) === pristine) await rm(file, { force: true })
  }
}

/**
 * Reads an existing kubeconfig that the user has edited. Returns `undefined` if the file is missing, is empty, or is an
 * unedited one that a killed server left behind.
 */
async function readEdited(file: string): Promise<Edited | undefined> {
  const found = await stat(file).catch(() => undefined)
  if (found === undefined) return undefined
  const refusal = (reason: string): Error =>
    new Error(
      `--kubeconfig: refusing to overwrite ${file}, which has contents that freshread did not write; choose another path (${reason})`,
    )
  if (!found.isFile()) throw refusal('it is not a regular file')
  const bytes = await readFile(file)
  if (bytes.length === 0) return undefined
  if (!isUtf8(bytes)) throw refusal('it is not UTF-8')
  const text = new TextDecoder().decode(bytes)
  if (text.trimEnd() === HEADER) return undefined
  let config: Fields
  try {
    config = parse(text)
  } catch (error) {
    throw refusal(messageOf(error))
  }
  const clusters = listAt(config, 'clusters')
  if (clusters.length !== 1 || !isOurs(clusters[0]!)) throw refusal("it must list FreshRead's cluster and no other")
  const malformed = ['users', 'contexts'].find((list) => !Array.isArray(config[list] ?? []))
  if (malformed !== undefined) throw refusal(`${malformed} must be a list`)
  const comments = commentsOf(text, config).filter((comment) => !comment.startsWith(MARK))
  return text.startsWith(MARK) && comments.length === 0 && isGenerated(config) ? undefined : { config, comments }
}

/** Whether the kubeconfig equals a generated one, ignoring the address and credentials, which change on each start. */
function isGenerated(config: Fields): boolean {
  const preset = config['current-context'] === NAME ? undefined : 'kind'
  const outline = (fields: Fields): Fields => ({
    ...fields,
    clusters: listAt(fields, 'clusters').map((entry) => withoutAccess(entry, 'cluster')),
    users: listAt(fields, 'users').map((entry) => withoutAccess(entry, 'user')),
  })
  return deepEqual(outline(config), outline(parse(kubeconfigFor({ url: '', token: '', preset }))))
}

function withoutAccess(entry: Fields | null, field: 'cluster' | 'user'): Fields {
  const kept = Object.entries(fieldsAt(entry ?? {}, field) ?? {}).filter(([name]) => !ACCESS_FIELDS.has(name))
  return { ...entry, [field]: Object.fromEntries(kept) }
}

/**
 * Extracts the YAML comments, which the parser drops. A `#` can also occur inside a string. It therefore counts as the
 * start of a comment only if cutting the line at that `#` leaves the parsed result unchanged.
 */
function commentsOf(text: string, config: Fields): string[] {
  const lines = text.split(/\r\n?|\n/)
  return lines.flatMap((line, row) => {
    const start = [...line.matchAll(/(?<!\S)#/g)].find(({ index }) => {
      try {
        return deepEqual(parse(lines.with(row, line.slice(0, index)).join('\n')), config)
      } catch {
        return false
      }
    })
    return start === undefined ? [] : [line.slice(start.index).trimEnd()]
  })
}

/**
 * Replaces FreshRead's cluster and user entries in an edited kubeconfig. The name of these entries depends on the
 * preset and may have changed, so the contexts that refer to them are updated too.
 */
function merge({ config: edited, comments }: Edited, fresh: Fields): string {
  const name = fresh['current-context']
  const replaced = new Set([name, ...listAt(edited, 'clusters').map((cluster) => cluster['name'])])
  const users = [...listAt(fresh, 'users'), ...listAt(edited, 'users').filter((user) => !replaced.has(user?.['name']))]
  const contexts = listAt(edited, 'contexts')
  for (const { context } of contexts.filter(Boolean)) {
    const references = Object(context) as Fields
    for (const field of ['cluster', 'user']) if (replaced.has(references[field])) references[field] = name
  }
  const hasContext = (wanted: unknown): boolean => contexts.some((context) => context?.['name'] === wanted)
  const merged = toYAML({
    ...edited,
    clusters: fresh['clusters'],
    users,
    contexts: hasContext(name) ? contexts : [...contexts, ...listAt(fresh, 'contexts')],
    'current-context': hasContext(edited['current-context']) ? edited['current-context'] : name,
  })
  return [...comments, merged].join('\n')
}

/**
 * Whether FreshRead wrote this cluster entry. The entry is normally named `freshread`. With a preset it has another
 * name, and is recognized by a kubeconfig extension named `freshread`.
 */
function isOurs(cluster: Fields | null): boolean {
  const extensions = listAt(Object(cluster?.['cluster']) as Fields, 'extensions')
  return [cluster, ...extensions].some((entry) => entry?.['name'] === NAME)
}

/**
 * Parses a kubeconfig.
 *
 * @throws Error if the YAML is invalid. Also throws for several documents or duplicate keys, because rewriting the file
 * would lose them.
 */
function parse(text: string): Fields {
  const [first, ...others] = [...readDocuments(text, false, { allowOverrides: true })].filter(
    ({ value }) => value !== null,
  )
  if (others.length > 0) throw new Error('it has several YAML documents')
  if (first?.duplicates.length) throw new Error(first.duplicates[0])
  return Object(first?.value) as Fields
}
