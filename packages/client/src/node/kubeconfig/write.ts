import {
  accessSync,
  chownSync,
  constants,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import pRetry from 'p-retry'
import { readKubeconfig } from './read.ts'
import type { Entry, ProviderConfig, User } from './types.ts'
import { decodeText, parseYamlDocument } from './yaml.ts'

/** Identifies the issuer and client that a user's OIDC tokens belong to. */
export function oidcClientOf(user: User): string {
  const config = user['auth-provider']?.config
  return JSON.stringify([config?.['idp-issuer-url'], config?.['client-id']])
}

/** Updates a user's `auth-provider` under kubectl's lock file, and keeps the other entries and the comments. */
export async function saveProviderConfig(
  { file, name, value: loaded }: Entry<User>,
  values: ProviderConfig,
): Promise<void> {
  accessSync(file, constants.W_OK)
  const lock = `${file}.lock`
  await pRetry(() => writeFileSync(lock, '', { flag: 'wx' }), { retries: 4, minTimeout: 20 })
  try {
    const { users } = readKubeconfig(file)
    const index = users.findIndex((user) => user.name === name)
    if (index < 0 || oidcClientOf(users[index]!.value) !== oidcClientOf(loaded)) {
      throw new Error(`the user "${name}" has been removed or replaced`)
    }
    const text = decodeText(readFileSync(file))
    const document = parseYamlDocument(text)
    for (const [key, value] of Object.entries(values)) {
      document.setIn(['users', index, 'user', 'auth-provider', 'config', key], value)
    }
    // This throws for a file that was not parsed completely.
    const yaml = document.toString({ lineWidth: 0, indentSeq: false })
    replaceFile(realpathSync(file), /^\s*\{/.test(text) ? `${JSON.stringify(document, null, 2)}\n` : yaml)
  } finally {
    rmSync(lock, { force: true })
  }
}

/** A crash or a full disk must not leave a truncated kubeconfig. */
function replaceFile(path: string, text: string): void {
  const { mode, uid, gid } = statSync(path)
  const temporary = `${path}.${crypto.randomUUID()}`
  try {
    writeFileSync(temporary, text, { mode, flag: 'wx' })
    // Under sudo, the file stays the user's.
    if (process.getuid?.() === 0) chownSync(temporary, uid, gid)
    renameSync(temporary, path)
  } finally {
    rmSync(temporary, { force: true })
  }
}
