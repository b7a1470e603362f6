/** An AdmissionReview for a CREATE, unless `request` says otherwise. */
export function admissionReview(request: object): object {
  const defaults = { uid: 'uid', operation: 'CREATE', name: 'a', namespace: 'default', userInfo: { username: 'ada' } }
  return { apiVersion: 'admission.k8s.io/v1', kind: 'AdmissionReview', request: { ...defaults, ...request } }
}
