import type { Status } from '../../protocol/kube-types.ts'

/** The default field manager of `kubectl apply` without `--server-side`. */
export const CLIENT_SIDE_APPLY = 'kubectl-client-side-apply'

/** The owner of a field that a server-side apply could not change. */
export interface FieldConflict {
  readonly manager: string
  /** The manager set the field with a create, an update or a patch, rather than a server-side apply. */
  readonly isUpdate: boolean
  /** The manager wrote a subresource, such as `status` or `scale`. A takeover leaves those fields to it. */
  readonly isSubresource: boolean
}

/** Returns one entry for each conflicting field, and none for any other failure. */
export function fieldConflicts(status: Status | undefined): FieldConflict[] {
  const causes = status?.details?.causes
  // A proxy's response can have any shape.
  if (!Array.isArray(causes)) return []
  return (causes as NonNullable<typeof causes>).flatMap((cause: { reason?: string; message?: string } | null) => {
    if (cause?.reason !== 'FieldManagerConflict') return []
    // For example: conflict with "kubectl" with subresource "scale" using apps/v1
    const [, manager = '', rest = ''] = /"((?:[^"\\]|\\.)*)"(.*)/.exec(cause.message ?? '') ?? []
    return { manager, isUpdate: rest.includes(' using '), isSubresource: rest.includes(' with subresource ') }
  })
}

/** Returns advice on resolving an apply conflict. The server's own message only lists the fields and managers. */
export function conflictRemedy(status: Status | undefined): string {
  const remedies = fieldConflicts(status).map(({ manager, isUpdate, isSubresource }) => {
    const overwrite = `To overwrite the fields of "${manager}", pass force: true`
    const omit = 'To leave them as they are, omit them.'
    if (isSubresource) return `\n${overwrite}. ${omit}`
    const takeOver = `apply the whole object with takeOverFrom: ['${manager}']. ${overwrite}; the fields that you omit then stay.`
    if (manager === CLIENT_SIDE_APPLY) {
      return '\nTo take over what kubectl apply deployed, call kube.apply() with the whole manifest and takeOver: true. To change only these fields, pass force: true.'
    }
    if (manager === 'kubectl' && !isUpdate) {
      return "\nTo take over what kubectl apply --server-side deployed, apply the whole object with takeOverFrom: ['kubectl']. With force: true, the fields that you omit would stay."
    }
    if (manager === 'helm') return `\nTo take over what Helm deployed, ${takeOver}`
    if (manager === 'freshread' && !isUpdate) {
      return `\nIf this program applied the object before it named a fieldManager, ${takeOver}`
    }
    if (manager === 'freshread') {
      return `\nEvery program's create, update or patch through connect() is recorded as "freshread", and a takeover removes the fields of them all. If only this program's earlier code has written the object, ${takeOver} ${omit}`
    }
    // The other manager may be this client: an update without `fieldManager` is recorded under its User-Agent.
    return isUpdate
      ? `\n"${manager}" set its fields with a create, update or patch, which conflicts with an apply even from the same client. If that is this program's earlier code, ${takeOver} ${omit}`
      : `\n${overwrite}. ${omit}`
  })
  return [...new Set(remedies)].join('')
}
