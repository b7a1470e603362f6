import { fieldsOf } from '../../lib/thrown.ts'
import { isRecord } from '../../lib/validate.ts'

/** A string that can name an object. Without `kind`, it is only a mention, such as a variable's value or an argument. */
export interface Reference {
  readonly name: string
  readonly kind?: string
}

/** Finds the references in a pod spec, or in any template around one. It goes by the keys, as a dozen fields have them. */
export function referencesOf(value: unknown, key: string = ''): Reference[] {
  if (Array.isArray(value)) return value.flatMap((each) => referencesOf(each, key))
  if (typeof value === 'string') {
    const kind = key === 'secretName' ? 'Secret' : /^serviceAccount(Name)?$/.test(key) && 'ServiceAccount'
    return [kind ? { name: value, kind } : { name: value }]
  }
  const inner = Object.entries(isRecord(value) ? value : {}).flatMap(([child, each]) => referencesOf(each, child))
  const kind = key.startsWith('configMap') ? 'ConfigMap' : /secret/i.test(key) && 'Secret'
  if (!kind) return inner
  const name = (kind === 'Secret' ? fieldsOf(value)['secretName'] : undefined) ?? fieldsOf(value)['name']
  return inner.map((each) => (each.name === name ? { name: each.name, kind } : { name: each.name }))
}
