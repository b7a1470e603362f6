import { specOf } from '../../registry/common.ts'
import { stringAt } from '../../resources/fields.ts'
import { decodeBase64 } from '../../../lib/go/base64.ts'
import { requestIn } from '../../../lib/validation/certificates.ts'
import { refusal, type AdmissionPlugin } from '../plugin.ts'

const SIGNER = 'kubernetes.io/kube-apiserver-client'

/**
 * Rejects CSRs for API client certificates in the `system:masters` group
 * (`plugin/pkg/admission/certificates/subjectrestriction`).
 */
export const certificateSubjectRestriction: AdmissionPlugin = {
  resources: ['certificatesigningrequests.certificates.k8s.io'],
  subresources: [''],
  operations: ['CREATE'],
  validate(write) {
    const spec = specOf(write.object!)
    if (stringAt(spec, 'signerName') !== SIGNER) return
    if (!organizationsOf(stringAt(spec, 'request')).includes('system:masters')) return
    throw refusal(write, `use of ${SIGNER} signer with system:masters group is not allowed`)
  },
}

/** Returns the subject's organizations, or an empty list for a malformed CSR, which validation rejects. */
function organizationsOf(request: string): readonly string[] {
  try {
    return requestIn(decodeBase64(request)).organizations
  } catch {
    return []
  }
}
