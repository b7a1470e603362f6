// The regular expressions of kube-apiserver's `--cors-allowed-origins`.
import { compileRegexp, matchString } from '../../lib/go/regexp.ts'

/**
 * Whether kube-apiserver accepts a pattern (`validateCorsAllowedOriginList`). It must mark both ends of the host, or
 * `app.example` would also allow `app.example.org`.
 */
export function isOriginPattern(source: string): boolean {
  return /\^|\/\//.test(source) && /[$:]/.test(source) && 'pattern' in compileRegexp(source)
}

/** Whether any of the patterns matches a part of the Origin header. */
export function matchesOrigin(sources: readonly string[] | undefined, origin: string | undefined): boolean {
  if (!sources || !origin) return false
  return sources.map(compileRegexp).some((compiled) => 'pattern' in compiled && matchString(compiled.pattern, origin))
}
