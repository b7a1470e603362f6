import { goQuote } from '@freshread/core/apiserver'
import { specOf } from '../../registry/common.ts'
import { stringAt } from '../../resources/fields.ts'
import { refusal, type AdmissionPlugin } from '../plugin.ts'
import { isAuthorizedForSigner } from '../signer-access.ts'

/** Requires the `approve` permission on the signer of a CSR (`plugin/pkg/admission/certificates/approval`). */
export const certificateApproval: AdmissionPlugin = {
  resources: ['certificatesigningrequests.certificates.k8s.io'],
  subresources: ['approval'],
  operations: ['UPDATE'],
  async validate(write) {
    const signer = stringAt(specOf(write.current!), 'signerName')
    if (await isAuthorizedForSigner(write, 'approve', signer)) return
    throw refusal(write, `user not permitted to approve requests with signerName ${goQuote(signer)}`)
  },
}
