import { baseUrl } from '../protocol/request-path.ts'
import { fieldsOf } from '../lib/thrown.ts'

/** Parameters that affect consistency and cannot hold user data. */
const SAFE_PARAMETER =
  /^(resourceVersion(Match)?|limit|watch|sendInitialEvents|allowWatchBookmarks|timeoutSeconds|dryRun)$/
const REDACTED = 'REDACTED'

/** An absolute URL that is safe to log. Query values are hidden by default: exec commands and proxies put secrets there. */
export function redactUrl(url: string): URL {
  const redacted = new URL(url, baseUrl())
  if (redacted.username || redacted.password) redacted.username = redacted.password = REDACTED
  const query = [...redacted.searchParams].map(([name, value]) => [name, SAFE_PARAMETER.test(name) ? value : REDACTED])
  redacted.search = new URLSearchParams(query).toString()
  redacted.hash = ''
  return redacted
}

/** An error's code or name. Its message is avoided, because that may quote a URL or a header. */
export function errorType(error: unknown): string {
  const { code, cause, name } = fieldsOf(error)
  return [code, fieldsOf(cause).code, name].find((value) => typeof value === 'string') ?? '_OTHER'
}
