import { describeValue } from '../../lib/validate.ts'

const DNS_LABEL = /^[a-z\d]([a-z\d-]{0,61}[a-z\d])?$/

/** The warning for an invalid namespace name, for which the server returns an empty list instead of an error. */
export function namespaceWarning(namespace: string | undefined): string | undefined {
  if (!namespace || DNS_LABEL.test(namespace)) return undefined
  return `no namespace can be named ${describeValue(namespace)}. A name has only lower-case letters, digits and hyphens. For all namespaces, pass ''`
}

/** The remedy for passing the option `namespace` to a method that does not accept it. */
export function namespaceOptionRemedy(value: unknown): string {
  const isName = typeof value === 'string' && value !== 'all' && DNS_LABEL.test(value)
  return `call ${isName ? `.in(${describeValue(value)})` : ".in('') for all namespaces, or .in(name) for one,"} on the resource`
}
