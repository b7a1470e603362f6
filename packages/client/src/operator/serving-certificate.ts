import { X509Certificate, createPrivateKey } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { createSecureContext } from 'node:tls'
import { messageOf } from '../lib/platform.ts'
import { normalizePrivateKey } from '../node/http/private-key.ts'
import { describePath } from '../node/kubeconfig/read.ts'

export interface KeyPair {
  readonly cert: string
  readonly key: string
}

interface CertificateFiles {
  readonly certFile: string
  readonly keyFile: string
}

/** Keeps the last valid certificate and key from two files. During a rotation, the files may briefly not match. */
export class ServingCertificate {
  readonly #files: CertificateFiles
  readonly #warn: (message: string) => void
  #pair: KeyPair
  #isInvalid = false

  /** @throws if the files are not a valid pair */
  constructor(files: CertificateFiles, warn: (message: string) => void) {
    this.#files = files
    this.#warn = warn
    try {
      this.#pair = this.#validate(this.#read())
    } catch (error) {
      const remedy = 'mount the Secret of the certificate, or set "certFile" and "keyFile" in "webhookServer"'
      // oxlint-disable-next-line preserve-caught-error -- The cause may quote a key that was given as a path.
      throw new Error(`runOperator: cannot serve the webhooks, because ${messageOf(error)}; ${remedy}`)
    }
  }

  get pair(): KeyPair {
    return this.#pair
  }

  /** Reads the files again, and returns whether `pair` has changed. */
  reload(): boolean {
    try {
      const pair = this.#read()
      const hasChanged = pair.cert !== this.#pair.cert || pair.key !== this.#pair.key
      if (hasChanged) this.#pair = this.#validate(pair)
      this.#isInvalid = false
      return hasChanged
    } catch (error) {
      if (!this.#isInvalid) {
        this.#warn(`the webhooks keep their previous certificate, because ${messageOf(error)}`)
      }
      this.#isInvalid = true
      return false
    }
  }

  #read(): KeyPair {
    return { cert: readText(this.#files.certFile), key: normalizePrivateKey(readText(this.#files.keyFile)) }
  }

  #validate(pair: KeyPair): KeyPair {
    try {
      // Check the pair explicitly, because `createSecureContext` accepts an empty file or a key of another algorithm.
      if (!new X509Certificate(pair.cert).checkPrivateKey(createPrivateKey(pair.key)))
        throw new Error('they do not match')
      createSecureContext(pair)
      return pair
    } catch (cause) {
      const { certFile, keyFile } = this.#files
      throw new Error(`${certFile} and ${keyFile} are not a PEM certificate and its key (${messageOf(cause)})`, {
        cause,
      })
    }
  }
}

function readText(path: string): string {
  try {
    return readFileSync(path, 'utf8')
  } catch (cause) {
    throw new Error(`${describePath(path)} cannot be read (${(cause as NodeJS.ErrnoException).code})`, { cause })
  }
}
