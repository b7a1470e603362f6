import { isServedHere } from '../../served-ports.ts'
import { urlMatcher } from '../match.ts'

/**
 * Whether tests may send Kubernetes requests to `url` over the network. The allowed servers are those that `serve()`
 * started in this process, the server of `freshread run`, and those listed in `FRESHREAD_ALLOW_CLUSTERS`. The
 * environment variables are read on each call, so a test hook can set them.
 */
export function isAllowedCluster(url: URL): boolean {
  const { FRESHREAD_URL = '', FRESHREAD_ALLOW_CLUSTERS = '' } = globalThis.process?.env ?? {}
  const allows = (address: string): boolean =>
    address === '*' || (/^https?:/i.test(address) && URL.canParse(address) && urlMatcher(address)(url) !== undefined)
  return isServedHere(url) || [FRESHREAD_URL, ...FRESHREAD_ALLOW_CLUSTERS.split(/[\s,]+/)].some(allows)
}
