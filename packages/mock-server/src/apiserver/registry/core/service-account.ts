import type { KubeObject } from '@freshread/core'
import { listAt, stringAt } from '../../resources/fields.ts'
import type { KindRecord } from '../kind.ts'

const MOUNTABLE_SECRETS = 'kubernetes.io/enforce-mountable-secrets'

/** ServiceAccounts (`pkg/registry/core/serviceaccount/strategy.go`). */
export const serviceAccount: KindRecord = {
  group: '',
  resource: 'serviceaccounts',
  answersDeleted: true,
  prepareForCreate: cleanSecretReferences,
  prepareForUpdate: cleanSecretReferences,
  warnings: (object, current) => {
    const hasNow = Object.hasOwn(object.metadata.annotations ?? {}, MOUNTABLE_SECRETS)
    if (!hasNow || Object.hasOwn(current?.metadata.annotations ?? {}, MOUNTABLE_SECRETS)) return []
    return [
      `metadata.annotations[${MOUNTABLE_SECRETS}]: deprecated in v1.32+; prefer separate namespaces to isolate access to mounted secrets`,
    ]
  },
}

/** Keeps only the name of each Secret reference, because the Secret is always in the ServiceAccount's namespace. */
function cleanSecretReferences(object: KubeObject): void {
  const secrets = listAt(object, 'secrets')
  if (secrets.length === 0) return
  object['secrets'] = secrets.map((secret) => {
    const name = stringAt(secret, 'name')
    return name === '' ? {} : { name }
  })
}
