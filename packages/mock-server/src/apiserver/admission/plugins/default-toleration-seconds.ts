import { specOf } from '../../registry/common.ts'
import { listAt, stringAt } from '../../resources/fields.ts'
import type { AdmissionPlugin } from '../plugin.ts'

/** The default of `--default-not-ready-toleration-seconds` and `--default-unreachable-toleration-seconds`. */
const SECONDS = 300
const TOLERATIONS = ['node.kubernetes.io/not-ready', 'node.kubernetes.io/unreachable'].map((key) =>
  Object.freeze({ key, operator: 'Exists', effect: 'NoExecute', tolerationSeconds: SECONDS }),
)

/** Makes pods tolerate a not-ready or unreachable node for five minutes (`plugin/pkg/admission/defaulttolerationseconds`). */
export const defaultTolerationSeconds: AdmissionPlugin = {
  resources: ['pods'],
  subresources: [''],
  operations: ['CREATE', 'UPDATE'],
  admit({ object }) {
    const spec = specOf(object!)
    const own = listAt(spec, 'tolerations')
    const missing = TOLERATIONS.filter(
      (wanted) =>
        !own.some((toleration) => {
          const [key, effect] = [stringAt(toleration, 'key'), stringAt(toleration, 'effect')]
          return (key === wanted.key || key === '') && (effect === 'NoExecute' || effect === '')
        }),
    )
    if (missing.length > 0) spec['tolerations'] = own.concat(missing)
  },
}
