import type { ConnectionOptions } from 'node:tls'
import { isDeepStrictEqual } from 'node:util'
import { type Clock, monotonicNow } from '../lib/clock.ts'
import type { Credential, Warn } from './auth/credential-cache.ts'
import { isLoopback } from './http/address.ts'
import type { NetworkSettings } from './http/http-client.ts'
import { normalizePrivateKey } from './http/private-key.ts'
import { PemFiles } from './kubeconfig/pem-files.ts'
import { readPem } from './kubeconfig/read.ts'
import type { ResolvedContext } from './kubeconfig/types.ts'
import type { ConnectionProfile } from './profile.ts'

const MAX_AGE_MS = 1000

interface Snapshot {
  readonly context: ResolvedContext
  readonly settings: NetworkSettings
  readonly readAt: number
}

/** The TLS and proxy settings of a kubeconfig context. It keeps them briefly, because they are costly to read and decode. */
export class KubeconfigNetwork {
  readonly #profile: ConnectionProfile
  readonly #clock: Clock
  readonly #pemFiles: PemFiles
  /** A 401 replaces the credential, so the files are then read again. */
  readonly #snapshots = new WeakMap<Credential, Snapshot>()

  constructor(profile: ConnectionProfile, clock: Clock, warn: Warn) {
    this.#profile = profile
    this.#clock = clock
    this.#pemFiles = new PemFiles(warn)
  }

  /** Returns settings that are less than a second old. */
  recent(context: ResolvedContext, credential: Credential): NetworkSettings {
    const snapshot = this.#snapshots.get(credential)
    const isRecent = snapshot?.context === context && Math.abs(monotonicNow(this.#clock) - snapshot.readAt) < MAX_AGE_MS
    // A certificate file selects the user. After a program replaces it, no request may act as the previous user.
    const user = context.user.value
    const hasIdentityFile = user['client-certificate'] || user['client-key']
    return isRecent && !hasIdentityFile ? snapshot.settings : this.read(context, credential)
  }

  /** Reads the files now. Unchanged settings keep their identity, which makes later comparisons cheap. */
  read(context: ResolvedContext, credential: Credential): NetworkSettings {
    const current = {
      tls: this.#pemFiles.usable(tlsOptions(context, credential, this.#pemFiles)),
      proxyUrl: context.cluster['proxy-url'],
      profile: this.#profile,
    }
    const previous = this.#snapshots.get(credential)?.settings
    const settings = previous && isDeepStrictEqual(current, previous) ? previous : current
    this.#snapshots.set(credential, { context, settings, readAt: monotonicNow(this.#clock) })
    return settings
  }
}

function tlsOptions(
  { url, cluster, user: { value: user } }: ResolvedContext,
  credential: Credential,
  { read }: PemFiles,
): ConnectionOptions {
  const ca = readPem(cluster, 'certificate-authority', read)
  const cert = credential.cert || readPem(user, 'client-certificate', read)
  const key = cert && (credential.key || readPem(user, 'client-key', read))
  const servername = cluster['tls-server-name']
  return {
    // Buffers, because Node would take an empty string to mean the system's CAs, or no certificate.
    ...(ca !== undefined && { ca: Buffer.from(ca) }),
    ...(cert !== undefined && { cert: Buffer.from(cert) }),
    ...(key !== undefined && { key: Buffer.from(normalizePrivateKey(key)) }),
    ...(servername && { servername }),
    // Any option keeps `kubectl proxy` traffic away from the application's global dispatcher.
    ...(url.protocol === 'http:' && isLoopback(url) && { rejectUnauthorized: true }),
    ...(cluster['insecure-skip-tls-verify'] === true && { rejectUnauthorized: false }),
  }
}
