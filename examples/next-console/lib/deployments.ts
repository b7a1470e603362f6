import { type KubeClient, isKubeError } from '@freshread/client'

export const deploymentsOf = (kube: KubeClient) => kube.resource('apps/v1', 'deployments', { namespace: 'team' })

/** A message for the user. An error's own message can name the API server. */
export function explain(error: unknown): string {
  const reason = isKubeError(error) ? error.reason : ''
  if (reason === 'Unauthorized') return 'The cluster does not accept this token.'
  if (reason === 'Forbidden') return 'Your role does not allow this.'
  if (reason === 'AlreadyExists') return 'This name is taken.'
  if (reason === 'Invalid') return 'Enter an image, and a name of lowercase letters, digits and hyphens.'
  console.error(error)
  return 'The cluster is unavailable. Please try again.'
}
