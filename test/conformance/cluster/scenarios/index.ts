import type { Scenarios } from '../scenario.ts'
import { batch } from './batch.ts'
import { deletion } from './deletion.ts'
import { nodes } from './nodes.ts'
import { replicas } from './replicas.ts'
import { scheduling } from './scheduling.ts'
import { services } from './services.ts'
import { stateful } from './stateful.ts'
import { volumes } from './volumes.ts'

export const scenarios: Scenarios = {
  ...batch,
  ...deletion,
  ...nodes,
  ...replicas,
  ...scheduling,
  ...services,
  ...stateful,
  ...volumes,
}

/** Whether the scenario changes nodes, and so cannot share the cluster with a running one. */
export function isExclusive(name: string): boolean {
  return name in nodes
}
