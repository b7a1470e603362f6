import { KubeError } from '../kube-error.ts'

const UNDECLARED = /\.status\.conditions\[.*\]\.message: field not declared in schema/

/**
 * `setCondition` adds the empty `message` that the standard schema requires. Server-side apply rejects it for a CRD that
 * does not declare the field. For that error, this returns the body to send instead.
 */
export function withoutEmptyMessages(body: unknown, error: unknown): object | undefined {
  if (!(error instanceof KubeError) || !UNDECLARED.test(error.message)) return undefined
  const { status } = body as { status?: { conditions?: { message?: unknown }[] } }
  if (!status?.conditions?.some(({ message }) => message === '')) return undefined
  const conditions = status.conditions.map((condition) => ({ ...condition, message: condition.message || undefined }))
  return { ...(body as object), status: { ...status, conditions } }
}
