import type { JSX } from 'preact'
import { usePage } from '../page.ts'
import { pathPrefix } from '../path-prefix.ts'

/** A kubectl command for this server, or the reason why there is none. With TLS, the address alone is not enough. */
export function Kubectl({ args }: { readonly args: string }): JSX.Element {
  const hasTls = location.protocol === 'https:'
  const { live } = usePage()
  if (!hasTls && live.info.value?.needsCredentials) {
    return (
      <p>
        This server needs credentials, which kubectl sends only over TLS. To use kubectl, start it with{' '}
        <code>--tls</code>.
      </p>
    )
  }
  return (
    <p>
      <code>
        kubectl {hasTls ? '--kubeconfig FILE' : `--server ${location.origin + pathPrefix}`} {args}
      </code>
      {hasTls && ' (start the server with the same flag, and it writes that file)'}
    </p>
  )
}
