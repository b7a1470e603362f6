import { mkdir, rm, rmdir, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'

/** The contents of a service account's files. */
export interface ServiceAccount {
  readonly token: string
  /** The CA certificate (PEM). */
  readonly ca: string
  readonly namespace: string
}

/**
 * Writes a service account's files in the layout that a pod has.
 *
 * @param folder must not exist yet, so that a real pod's files are never overwritten
 * @returns a function that deletes the files, and the directories that were created for them
 */
export async function writeServiceAccount(
  { token, ca, namespace }: ServiceAccount,
  folder: string,
): Promise<() => Promise<void>> {
  const highest = await mkdir(dirname(folder), { recursive: true })
  await mkdir(folder)
  for (const [name, text] of Object.entries({ token, 'ca.crt': ca, namespace })) {
    await writeFile(join(folder, name), text)
  }
  return async () => {
    await rm(folder, { recursive: true, force: true })
    // Remove the parent directories that were created above. `rmdir` fails on a directory that is not empty, which
    // preserves any files that another process has added.
    for (let at = dirname(folder); highest !== undefined && at.startsWith(highest); at = dirname(at)) {
      await rmdir(at).catch(() => undefined)
    }
  }
}
