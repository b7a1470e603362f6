/**
 * Returns an Accept header that requests `kind`. It also accepts plain JSON, for aggregated APIs that cannot convert.
 */
export function acceptAs(kind: string): string {
  return `application/json;as=${kind};g=meta.k8s.io;v=v1,application/json`
}
