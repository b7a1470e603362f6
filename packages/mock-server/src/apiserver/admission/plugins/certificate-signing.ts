import { goQuote } from '@freshread/core/apiserver'
import { specOf, statusOf } from '../../registry/common.ts'
import { semanticEqual, stringAt } from '../../resources/fields.ts'
import { refusal, type AdmissionPlugin } from '../plugin.ts'
import { isAuthorizedForSigner } from '../signer-access.ts'

/** Requires the `sign` permission on the signer of a CSR (`plugin/pkg/admission/certificates/signing`). */
export const certificateSigning: AdmissionPlugin = {
  resources: ['certificatesigningrequests.certificates.k8s.io'],
  subresources: ['status'],
  operations: ['UPDATE'],
  async validate(write) {
    const [status, before] = [statusOf(write.object!), statusOf(write.current!)]
    if (['certificate', 'conditions'].every((name) => semanticEqual(status[name], before[name]))) return
    const signer = stringAt(specOf(write.current!), 'signerName')
    if (await isAuthorizedForSigner(write, 'sign', signer)) return
    throw refusal(write, `user not permitted to sign requests with signerName ${goQuote(signer)}`)
  },
}
