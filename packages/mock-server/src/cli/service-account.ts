import { mkdir, rm, rmdir, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'

/** What is in a service account's files. */
export interface ServiceAccount {
  readonly token: string
  /** The authority to trust (PEM). */
  readonly ca: string
  readonly namespace: string
}

/**
 * Writes a service account's files, as a pod has them.
 *
 * @param folder where; it must not be there, as it is in a pod
 * @returns takes them away again, with the folders that were made for them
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
    // Others may have put something beside it.
    for (let at = dirname(folder); highest !== undefined && at.startsWith(highest); at = dirname(at)) {
      await rmdir(at).catch(() => undefined)
    }
  }
}
