import { goQuote } from '@freshread/core/apiserver'
import { specOf } from '../../registry/common.ts'
import { semanticEqual, stringAt } from '../../resources/fields.ts'
import { refusal, type AdmissionPlugin } from '../plugin.ts'
import { isAuthorizedForSigner } from '../signer-access.ts'

/** Requires the `attest` permission on the signer of a ClusterTrustBundle (`plugin/pkg/admission/certificates/ctbattest`). */
export const clusterTrustBundleAttest: AdmissionPlugin = {
  resources: ['clustertrustbundles.certificates.k8s.io'],
  operations: ['CREATE', 'UPDATE'],
  async validate(write) {
    const { object, current } = write
    const signer = stringAt(specOf(object!), 'signerName')
    if (signer === '' || (current !== undefined && semanticEqual(object!['spec'], current['spec']))) return
    if (await isAuthorizedForSigner(write, 'attest', signer)) return
    throw refusal(write, `user not permitted to attest for signerName ${goQuote(signer)}`)
  },
}
