import { readFile, rename, rm, stat, writeFile } from 'node:fs/promises'
import { messageOf, parseYAML } from '@freshread/core/apiserver'
import { toYAML } from '../apiserver/wire/yaml.ts'
import { listAt, type Fields } from '../apiserver/resources/fields.ts'

/** Every release starts its kubeconfig with this. kubectl drops the comment when it edits the file. */
const MARK = '# Made by freshread'
const NAME = 'freshread'

/**
 * Writes a kubeconfig atomically. In one that kubectl has edited, only FreshRead's cluster and user are replaced.
 *
 * @returns a function that deletes the file, unless it holds the user's edits
 * @throws Error if the file is not FreshRead's, or has other clusters
 */
export async function writeKubeconfig(file: string, kubeconfig: string): Promise<() => Promise<void>> {
  const edited = await readEdited(file)
  const pristine = `${MARK}. Deleted when the server exits.\n${kubeconfig}`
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

/** Returns `undefined` if there is nothing to keep: no file, an empty one, or one that a killed server left behind. */
async function readEdited(file: string): Promise<Fields | undefined> {
  const found = await stat(file).catch(() => undefined)
  if (found === undefined) return undefined
  if (found.isFile()) {
    const text = await readFile(file, 'utf8')
    const config = parse(text)
    const clusters = listAt(config, 'clusters')
    if (clusters.every(isOurs)) {
      if (text === '' || text.startsWith(MARK)) return undefined
      if (clusters.length > 0) return config
    }
  }
  throw new Error(
    `--kubeconfig: refusing to overwrite ${file}, which has contents that freshread did not write; choose another path`,
  )
}

/** FreshRead's cluster and user share a name, which depends on the preset. Contexts follow a change of that name. */
function merge(edited: Fields, fresh: Fields): string {
  const name = fresh['current-context']
  const replaced = new Set([name, ...listAt(edited, 'clusters').map((cluster) => cluster['name'])])
  const users = [...listAt(fresh, 'users'), ...listAt(edited, 'users').filter((user) => !replaced.has(user?.['name']))]
  const contexts = listAt(edited, 'contexts')
  for (const { context } of contexts.filter(Boolean)) {
    const references = Object(context) as Fields
    for (const field of ['cluster', 'user']) if (replaced.has(references[field])) references[field] = name
  }
  const hasContext = (wanted: unknown): boolean => contexts.some((context) => context?.['name'] === wanted)
  return toYAML({
    ...edited,
    clusters: fresh['clusters'],
    users,
    contexts: hasContext(name) ? contexts : [...contexts, ...listAt(fresh, 'contexts')],
    'current-context': hasContext(edited['current-context']) ? edited['current-context'] : name,
  })
}

/** With a preset, the cluster has another name, and an extension identifies it. */
function isOurs(cluster: Fields | null): boolean {
  const extensions = listAt(Object(cluster?.['cluster']) as Fields, 'extensions')
  return [cluster, ...extensions].some((entry) => entry?.['name'] === NAME)
}

function parse(text: string): Fields {
  try {
    return Object(parseYAML(text).value) as Fields
  } catch {
    return {}
  }
}
