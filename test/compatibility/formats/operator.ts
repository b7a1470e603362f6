// The operator whose manifests are recorded. A change must not alter the manifests that it produces.
import type * as Extension from '../../../packages/client/src/extension.ts'
import { objectSchema } from './object-schema.ts'

/**
 * Defines an operator with a conversion webhook and admission webhooks. The admission webhooks cover default and
 * explicit names, and custom and built-in kinds.
 */
export function backupOperator({
  admissionWebhook,
  defineResource,
}: typeof Extension): Extension.OperatorManifestsOptions & { readonly webhooks: Extension.Webhook[] } {
  const [integer, string] = [{ type: 'integer' }, { type: 'string' }]
  const status = objectSchema<{ phase?: string }>({ phase: string }, [])
  const Backup = defineResource({
    group: 'example.com',
    kind: 'Backup',
    plural: 'backups',
    storage: 'v1',
    versions: {
      v1: { spec: objectSchema<{ days: number; tier?: string }>({ days: integer, tier: string }, ['days']), status },
      v2: {
        spec: objectSchema<{ keepDays: number; tier?: string }>({ keepDays: integer, tier: string }, ['keepDays']),
        status,
        convert: {
          toStorage: ({ spec: { keepDays, ...rest } }) => ({ spec: { ...rest, days: keepDays } }),
          fromStorage: ({ spec: { days, ...rest } }) => ({ spec: { ...rest, keepDays: days } }),
        },
      },
    },
  })
  const configMaps = { apiVersion: 'v1', resource: 'configmaps' } as const
  const webhooks = [
    Backup.conversionWebhook,
    admissionWebhook({ for: Backup, mutate: ({ spec }) => void (spec.tier ??= 'cold') }),
    admissionWebhook({ for: Backup, validate: ({ spec }) => denyIf(spec.days > 365, 'is kept too long') }),
    admissionWebhook({
      for: Backup,
      subresource: 'status',
      validate: (backup) => denyIf(backup.status?.phase === 'Lost', 'has an unknown phase'),
    }),
    admissionWebhook({ for: configMaps, validate: ({ data }) => denyIf(!!data?.['password'], 'has a password') }),
    admissionWebhook({
      for: configMaps,
      name: 'tokens.example.com',
      validate: ({ data }) => denyIf(!!data?.['token'], 'has a token'),
    }),
  ]
  const rules = [{ apiGroups: ['example.com'], resources: ['backups'], verbs: ['get', 'list', 'watch'] }]
  return {
    name: 'backups',
    namespace: 'ops',
    createNamespace: true,
    image: 'backups:1',
    resources: [Backup],
    webhooks,
    rules,
  }
}

function denyIf(isDenied: boolean, message: string): Extension.AdmissionProblem[] {
  return isDenied ? [{ message }] : []
}
