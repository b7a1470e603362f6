import type { ConnectionOptions } from 'node:tls'
import { isDeepStrictEqual } from 'node:util'
import type { Credential, Warn } from './auth/credential-cache.ts'
import { isLoopback } from './http/address.ts'
import type { NetworkSettings } from './http/http-client.ts'
import { normalizePrivateKey } from './http/private-key.ts'
import { PemFiles } from './kubeconfig/pem-files.ts'
import { readPem } from './kubeconfig/read.ts'
import type { ResolvedContext } from './kubeconfig/types.ts'
import type { ConnectionProfile } from './profile.ts'

const MAX_AGE_SECONDS = 1

interface Authority {
  readonly context: ResolvedContext
  readonly ca: string | undefined
  /** The `process.uptime()` at which the CA was read. Real time lets the cache expire even under a fake clock. */
  readAt: number
}

interface Snapshot extends Authority {
  readonly settings: NetworkSettings
}

/** Provides a context's TLS and proxy settings. They are cached briefly, because they are costly to read and decode. */
export class KubeconfigNetwork {
  readonly #profile: ConnectionProfile
  readonly #pemFiles: PemFiles
  readonly #snapshots = new WeakMap<Credential, Snapshot>()

  constructor(profile: ConnectionProfile, warn: Warn) {
    this.#profile = profile
    this.#pemFiles = new PemFiles(warn)
  }

  /** Returns settings that are less than a second old. */
  recent(context: ResolvedContext, credential: Credential): NetworkSettings {
    const snapshot = this.#snapshots.get(credential)
    if (snapshot?.context !== context || process.uptime() - snapshot.readAt >= MAX_AGE_SECONDS)
      return this.read(context, credential)
    // Never cache the client certificate's files. If they change, the very next request must act as the new user.
    const user = context.user.value
    const hasIdentityFile = user['client-certificate'] || user['client-key']
    return hasIdentityFile ? this.#update(snapshot, credential) : snapshot.settings
  }

  /** Reads the CA, certificate and key, bypassing the cache. */
  read(context: ResolvedContext, credential: Credential): NetworkSettings {
    const ca = readPem(context.cluster, 'certificate-authority', this.#pemFiles.read)
    return this.#update({ context, ca, readAt: process.uptime() }, credential)
  }

  /** Makes the next request with this credential read the files. */
  expire(credential: Credential): void {
    const snapshot = this.#snapshots.get(credential)
    if (snapshot) snapshot.readAt = -Infinity
  }

  /**
   * Reads the user's certificate and key. If nothing changed, it returns the previous object, which is cheap to
   * compare.
   */
  #update(authority: Authority, credential: Credential): NetworkSettings {
    const current = {
      tls: this.#pemFiles.usable(tlsOptions(authority, credential, this.#pemFiles)),
      proxyUrl: authority.context.cluster['proxy-url'],
      profile: this.#profile,
    }
    const previous = this.#snapshots.get(credential)?.settings
    const settings = previous && isDeepStrictEqual(current, previous) ? previous : current
    this.#snapshots.set(credential, { ...authority, settings })
    return settings
  }
}

function tlsOptions({ context, ca }: Authority, credential: Credential, { read }: PemFiles): ConnectionOptions {
  const { url, cluster } = context
  const user = context.user.value
  const cert = credential.cert || readPem(user, 'client-certificate', read)
  const key = cert && (credential.key || readPem(user, 'client-key', read))
  const servername = cluster['tls-server-name']
  return {
    // Pass Buffers, because Node treats an empty string as the system's CAs, or as no certificate.
    ...(ca !== undefined && { ca: Buffer.from(ca) }),
    ...(cert !== undefined && { cert: Buffer.from(cert) }),
    ...(key !== undefined && { key: Buffer.from(normalizePrivateKey(key)) }),
    ...(servername && { servername }),
    // Make `kubectl proxy` traffic bypass undici's global dispatcher. Any TLS option does that, so set a harmless one.
    ...(url.protocol === 'http:' && isLoopback(url) && { rejectUnauthorized: true }),
    ...(cluster['insecure-skip-tls-verify'] === true && { rejectUnauthorized: false }),
  }
}
