import type { JSX } from 'preact'
import { usePage } from '../page.ts'
import { pathPrefix } from '../path-prefix.ts'

/** A kubectl command for this server. With TLS or authentication, the address alone is not enough. */
export function Kubectl({ args }: { readonly args: string }): JSX.Element {
  const needsKubeconfig = location.protocol === 'https:' || usePage().live.info.value?.isAnonymous
  return (
    <p>
      <code>
        kubectl {needsKubeconfig ? '--kubeconfig FILE' : `--server ${location.origin + pathPrefix}`} {args}
      </code>
      {needsKubeconfig && ' (start the server with the same flag, and it writes that file)'}
    </p>
  )
}
