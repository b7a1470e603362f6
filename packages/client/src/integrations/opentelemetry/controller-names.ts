// A gauge keeps one value for each set of attributes, so a controller hides the values of another with the same name.
import type { Meter } from '@opentelemetry/api'
import type { Controller } from '../../controller/controller.ts'
import { internalsOfController } from '../../controller/internals.ts'
import { warnOnce } from '../../lib/warnings.ts'

/** The controller that was attached last under each name. The references are weak, because the no-op meter is global. */
const holders = /* @__PURE__ */ new WeakMap<Meter, Map<string, WeakRef<Controller>>>()

/**
 * Records that `controller` reports to `meter`, and warns if another one that has not stopped has its name.
 *
 * @returns a function that frees the name
 */
export function claimName(meter: Meter, controller: Controller): () => void {
  const { session } = internalsOfController(controller)
  const { name } = controller.inspect()
  const names = holders.get(meter) ?? new Map<string, WeakRef<Controller>>()
  const other = names.get(name)?.deref()
  if (other && other !== controller && !internalsOfController(other).hasStopped()) {
    warnOnce(
      session,
      'controller name',
      `attachControllerMetrics has several controllers named "${name}", so one hides the queue depth and workers of the others. Give each Controller its own name with the option "name"`,
    )
  }
  const claim = new WeakRef(controller)
  holders.set(meter, names.set(name, claim))
  return () => {
    if (names.get(name) === claim) names.delete(name)
  }
}
