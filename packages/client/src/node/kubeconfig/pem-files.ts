import { X509Certificate, createPrivateKey } from 'node:crypto'
import { type ConnectionOptions, createSecureContext } from 'node:tls'
import { isDeepStrictEqual } from 'node:util'
import { hasCertificate } from '../http/client-certificate.ts'
import { describePath, readReferencedFile } from './read.ts'

/**
 * Reads certificate and key files on each call. During a rotation a file may be
 * missing, empty or half written, and a new certificate may still have the old key. The previous content is then used.
 */
export class PemFiles {
  readonly #warn: (message: string) => void
  /** The last complete content of each file, by path. */
  readonly #lastComplete = new Map<string, string>()
  /** The paths whose previous content is in use. */
  readonly #incomplete = new Set<string>()
  /** The last accepted TLS settings that included a client certificate. */
  #lastUsable: ConnectionOptions | undefined
  #isMismatched = false

  constructor(warn: (message: string) => void) {
    this.#warn = warn
  }

  /** @throws if the file cannot be read, and has never been complete */
  readonly read = (field: string, path: string): string => {
    const previous = this.#lastComplete.get(path)
    let text = ''
    try {
      text = readReferencedFile(field, path)
    } catch (error) {
      if (previous === undefined) throw error
    }
    if (text === previous || isComplete(text)) {
      this.#lastComplete.set(path, text)
      this.#incomplete.delete(path)
      return text
    }
    if (previous === undefined) return text
    if (!this.#incomplete.has(path)) {
      this.#incomplete.add(path)
      this.#warn(
        `the ${field} ${describePath(path)} is unreadable, empty or incomplete; using its previous content until it is restored`,
      )
    }
    return previous
  }

  /**
   * Returns a file's last complete content if the file is now incomplete, or else `undefined`. It is a fallback for
   * libraries that normally read the file themselves.
   */
  replacementFor(field: string, path: string): string | undefined {
    try {
      const text = this.read(field, path)
      return this.#incomplete.has(path) ? text : undefined
    } catch {
      // The calling library reports the error when it reads the file itself.
      return undefined
    }
  }

  /** Returns `tls`, or the previous settings if its certificate and key do not work together. */
  usable(tls: ConnectionOptions): ConnectionOptions {
    if (!hasCertificate(tls)) return tls
    const previous = (this.#lastUsable ??= tls)
    const isChanged = !isDeepStrictEqual(tls, previous)
    const isMismatched = isChanged && !isUsable(tls)
    if (isMismatched && !this.#isMismatched) {
      this.#warn(
        'the new client certificate and key do not work together; they are ignored until both have been replaced',
      )
    }
    this.#isMismatched = isMismatched
    return isChanged && !isMismatched ? (this.#lastUsable = tls) : previous
  }
}

function isUsable(tls: ConnectionOptions): boolean {
  try {
    createSecureContext(tls)
    const { cert, key, passphrase } = tls
    // Check that the key matches. If its type differs from the certificate's, OpenSSL silently sends no certificate.
    if (Array.isArray(cert) || !cert || !Buffer.isBuffer(key)) return true
    return new X509Certificate(cert).checkPrivateKey(createPrivateKey({ key, passphrase }))
  } catch {
    return false
  }
}

/** Whether the text has at least one PEM block, and the last block has its END line. */
function isComplete(text: string): boolean {
  return /-----END [^-]+-----(?![^]*-----)/.test(text)
}
