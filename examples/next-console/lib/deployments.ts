import { type KubeClient, isKubeError, mayHaveBeenApplied } from '@freshread/client'

export const deploymentsOf = (kube: KubeClient) => kube.resource('apps/v1', 'deployments', { namespace: 'team' })

/** A message for the user. An error's own message can name the API server. */
export function explain(error: unknown, otherwise = 'The cluster is unavailable. Please try again.'): string {
  const reason = isKubeError(error) ? error.reason : ''
  if (reason === 'Unauthorized') return 'The cluster does not accept this token.'
  if (reason === 'Forbidden') return 'Your role does not allow this.'
  if (reason === 'AlreadyExists') return 'This name is taken.'
  if (reason === 'Conflict') return 'Someone else has replaced this Deployment.'
  if (reason === 'NotFound') return 'This Deployment or its namespace no longer exists.'
  if (reason === 'Invalid') return 'Enter an image, and a name of lowercase letters, digits and hyphens.'
  console.error(error)
  return otherwise
}

export function explainWrite(error: unknown): string {
  if (!mayHaveBeenApplied(error)) return explain(error)
  return explain(error, 'The change may have been applied. Check the list before you try again.')
}
