import { conditionOf, nameOf } from '../tables/cell-parts.ts'
import type { KindRecord } from '../kind.ts'
/** ComponentStatuses, which are computed for each request and never stored. */
export const componentStatus: KindRecord = {
  group: '',
  resource: 'componentstatuses',
  deprecation: 'v1 ComponentStatus is deprecated in v1.19+',
  table: {
    cells: (status) => {
      const healthy = conditionOf(status, 'Healthy', ['conditions'])
      const text =
        healthy === undefined ? 'Unknown' : healthy.at('status').string() === 'True' ? 'Healthy' : 'Unhealthy'
      return [nameOf(status), text, healthy?.at('message').string() ?? '', healthy?.at('error').string() ?? '']
    },
  },
}
