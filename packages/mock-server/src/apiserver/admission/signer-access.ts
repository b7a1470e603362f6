import type { AdmissionWrite } from './plugin.ts'

/**
 * Whether the user is authorized for `verb` on a signer, either by the signer's exact name or by the wildcard for its
 * domain (`pkg/certauthorization: IsAuthorizedForSignerName`).
 */
export async function isAuthorizedForSigner({ scope }: AdmissionWrite, verb: string, signer: string): Promise<boolean> {
  const { host, user } = scope
  const question = {
    user,
    verb,
    group: 'certificates.k8s.io',
    version: '*',
    resource: 'signers',
    subresource: '',
    namespace: '',
    path: '',
  }
  for (const name of [signer, `${signer.split('/')[0]}/*`])
    if ((await host.authorizer.authorize({ ...question, name })).allowed) return true
  return false
}
