import { createSecureContext } from 'node:tls'
import { normalizePrivateKey } from '../http/private-key.ts'
import { type PemSource, describePath, readReferencedFile } from './read.ts'

const ROLES = ['ca', 'cert', 'key'] as const
type Role = (typeof ROLES)[number]

/** Buffers, because Node would take an empty string to mean the system's CAs, or no certificate. */
export type Pems = Partial<Record<Role, Buffer>>

/**
 * Reads certificates and keys on each call, so that a rotation takes effect at once. During a rotation a file may be
 * missing, empty or half written, and a new certificate may still have the old key. The previous content is then used.
 */
export class PemFiles {
  readonly #warn: (message: string) => void
  /** By path. A text without a file is stored under its role. */
  readonly #previous = new Map<string, string>()
  /** The paths whose warning has been logged. */
  readonly #incomplete = new Set<string>()

  constructor(warn: (message: string) => void) {
    this.#warn = warn
  }

  get hasIncompleteFile(): boolean {
    return this.#incomplete.size > 0
  }

  /** @throws if a file cannot be read, and has never been complete */
  load(sources: Partial<Record<Role, PemSource | undefined>>, passphrase?: string): Pems {
    const current: Pems = {}
    const changes = ROLES.flatMap((role) => {
      const source = sources[role]
      if (source === undefined) return []
      const [id, text] = typeof source === 'string' ? [role, source] : [source.path, this.#read(source)]
      const previous = this.#previous.get(id)
      current[role] = toBuffer(role, text)
      return text === previous ? [] : { role, id, text, previous }
    })
    if (changes.length > 0 && changes.every(({ previous }) => previous) && !isUsable(current, passphrase)) {
      const restored = { ...current }
      for (const { role, previous } of changes) restored[role] = toBuffer(role, previous!)
      // If neither is usable, the key may be encrypted, and an authenticator may add its passphrase later.
      if (isUsable(restored, passphrase)) return restored
    }
    for (const { id, text } of changes) if (isComplete(text)) this.#previous.set(id, text)
    return current
  }

  #read({ field, path }: Extract<PemSource, object>): string {
    const previous = this.#previous.get(path)
    let text = ''
    try {
      text = readReferencedFile(field, path)
    } catch (error) {
      if (previous === undefined) throw error
    }
    if (previous === undefined || text === previous || isComplete(text)) {
      this.#incomplete.delete(path)
      return text
    }
    if (!this.#incomplete.has(path)) {
      this.#incomplete.add(path)
      this.#warn(
        `FreshRead: the ${field} ${describePath(path)} is unreadable, empty or incomplete; using its previous content until it is restored`,
      )
    }
    return previous
  }
}

function toBuffer(role: Role, text: string): Buffer {
  return Buffer.from(role === 'key' ? normalizePrivateKey(text) : text)
}

/** Whether the text has a PEM block, and its last one has ended. */
function isComplete(text: string): boolean {
  return /-----END [^-]+-----(?![^]*-----)/.test(text)
}

function isUsable(pems: Pems, passphrase: string | undefined): boolean {
  try {
    createSecureContext({ ...pems, passphrase })
    return true
  } catch {
    return false
  }
}
