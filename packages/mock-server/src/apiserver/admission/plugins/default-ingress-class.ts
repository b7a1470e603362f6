import { specOf } from '../../registry/common.ts'
import { isSet } from '../../resources/fields.ts'
import { annotationsOf } from '../../metadata/labels.ts'
import { defaultClassName } from '../default-class.ts'
import type { AdmissionPlugin } from '../plugin.ts'

/**
 * Sets the default IngressClass on new Ingresses that specify no class
 * (`plugin/pkg/admission/network/defaultingressclass`).
 */
export const defaultIngressClass: AdmissionPlugin = {
  resources: ['ingresses.networking.k8s.io'],
  subresources: [''],
  operations: ['CREATE'],
  async admit({ scope, object }) {
    const spec = specOf(object!)
    if (isSet(spec, 'ingressClassName') || annotationsOf(object)['kubernetes.io/ingress.class'] !== undefined) return
    const classes = await scope.host.lookupAll('networking.k8s.io', 'ingressclasses', '')
    const name = defaultClassName(classes, 'ingressclass.kubernetes.io/is-default-class')
    if (name !== undefined) spec['ingressClassName'] = name
  },
}
