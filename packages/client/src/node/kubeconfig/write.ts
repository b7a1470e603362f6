import { closeSync, ftruncateSync, openSync, readFileSync, rmSync, writeFileSync, writeSync } from 'node:fs'
import { decodeText } from '@freshread/core/apiserver'
import pRetry from 'p-retry'
import { setValue } from './edit.ts'
import { parseKubeconfig } from './read.ts'
import type { Entry, ProviderConfig, User } from './types.ts'
import { parseYaml } from './yaml.ts'

/**
 * If creating the lock file fails with one of these codes, the kubeconfig is written without a lock. The file may be
 * writable even though its directory is read-only.
 */
const READ_ONLY_DIRECTORY = ['EACCES', 'EPERM', 'EROFS']

/** Identifies the issuer and client that a user's OIDC tokens belong to. */
export function oidcClientOf(user: User): string {
  const config = user['auth-provider']?.config
  return JSON.stringify([config?.['idp-issuer-url'], config?.['client-id']])
}

/** Updates values of a user's `auth-provider` under kubectl's lock file, and changes nothing else. */
export async function saveProviderConfig(user: Entry<User>, values: ProviderConfig): Promise<void> {
  const lock = `${user.file}.lock`
  const isLocked = await pRetry(() => createLock(lock), { retries: 4, minTimeout: 20 })
  try {
    const original = readFileSync(user.file)
    overwrite(user.file, original, withValues(original, user, values))
  } finally {
    if (isLocked) rmSync(lock, { force: true })
  }
}

function createLock(path: string): boolean {
  try {
    writeFileSync(path, '', { flag: 'wx' })
    return true
  } catch (error) {
    if (READ_ONLY_DIRECTORY.includes((error as NodeJS.ErrnoException).code!)) return false
    throw error
  }
}

function withValues(original: Buffer, { file, name, value: loaded }: Entry<User>, values: ProviderConfig): Buffer {
  const { users } = parseKubeconfig(original, file)
  const index = users.findIndex((user) => user.name === name)
  if (index < 0 || oidcClientOf(users[index]!.value) !== oidcClientOf(loaded)) {
    throw new Error(`the user "${name}" has been removed or replaced`)
  }
  const configIn = (bytes: Buffer): ProviderConfig =>
    parseKubeconfig(bytes, file).users[index]?.value['auth-provider']?.config ?? {}
  const changes = Object.entries(values).filter(([key, value]) => configIn(original)[key] !== value)
  const path = ['users', index, 'user', 'auth-provider', 'config']
  const edited = changes.reduce((bytes, [key, value]) => setValue(bytes, path, key, value!), original)

  // Check that no other field has changed. A YAML alias elsewhere in the file may refer to the edited token.
  const otherFields = (bytes: Buffer): string =>
    JSON.stringify(parseYaml(decodeText(bytes)), (key, value: unknown) =>
      Object.hasOwn(values, key) ? undefined : value,
    )
  if (
    changes.some(([key, value]) => configIn(edited)[key] !== value) ||
    otherFields(edited) !== otherFields(original)
  ) {
    throw new Error('the tokens cannot be changed without changing other fields')
  }
  return edited
}

/** Writes in place, as kubectl does. Renaming a new file would lose bind mounts, hard links, the owner and ACLs. */
function overwrite(path: string, original: Buffer, edited: Buffer): void {
  const descriptor = openSync(path, 'r+')
  const writeFrom = (start: number): void => {
    for (let at = start; at < edited.length;) at += writeSync(descriptor, edited, at, edited.length - at, at)
  }
  let { length } = original
  try {
    // Write the bytes beyond the old end first. If the disk is full, the write then fails with the old content intact.
    writeFrom(original.length)
    writeFrom(0)
    length = edited.length
  } finally {
    ftruncateSync(descriptor, length)
    closeSync(descriptor)
  }
}
