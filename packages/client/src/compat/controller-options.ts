// Translates controller options that use the deprecated `informer` to the current settings.
import type { Informer } from '../cache/informer.ts'
import {
  CONTROLLER_RULES,
  type CommonControllerOptions,
  type ControllerSettings,
  type ObjectControllerOptions,
  type Reconciler,
  resolveControllerSettings,
} from '../controller/options.ts'
import { type ControllerSource, SOURCE, toSource } from '../controller/source.ts'
import { validateOptions } from '../lib/validate.ts'
import type { KubeObject } from '../protocol/kube-types.ts'

/**
 * Options of a controller whose reconciler receives keys instead of objects. By default, a reconcile waits at most 900
 * ms for the cache to show writes made for other keys or by other callers. `independentKeys` overrides this.
 *
 * @deprecated Use `ObjectControllerOptions`.
 */
export interface ControllerOptions<T extends KubeObject, Source = Informer<T>> extends CommonControllerOptions<T> {
  /**
   * @deprecated Pass the source as `for`. `reconcile` then receives the object. If the object is gone,
   * `reconcileMissing` receives its key.
   */
  readonly informer: Source
  /** Reconciles the object `namespace/name` (`/name` if cluster-scoped), which may have been deleted. */
  readonly reconcile: Reconciler<string>
}

type KeyOptions = ControllerOptions<KubeObject, ControllerSource>

export type AnyControllerOptions = ObjectControllerOptions<KubeObject> | KeyOptions

/**
 * How long a reconcile waits for the cache to show other keys' writes. The wait is limited, because programs that use
 * `informer` may expect reconciles to continue while a watch is stalled.
 */
const STALLED_AFTER_MS = 900

/** Validates a controller's options, whether they use `for` or the deprecated `informer`. */
export function controllerSettings(given: AnyControllerOptions): ControllerSettings {
  if (!hasInformer(given)) return resolveControllerSettings(given)
  const rules = { ...CONTROLLER_RULES, informer: SOURCE }
  const options = validateOptions<KeyOptions>('Controller', given, rules)
  if (!options.reconcile) throw new TypeError('Controller: option "reconcile" is required')
  const conflict = ['for', 'reconcileMissing'].find((name) => name in options)
  if (conflict) {
    throw new TypeError(`Controller: option "${conflict}" conflicts with "informer"; pass the source only as "for"`)
  }
  return {
    ...options,
    source: toSource(options.informer),
    reconcileKey: (key, context) => options.reconcile(key, context),
    waitForOthersMs: waitForOthersMs(options),
  }
}

function hasInformer(options: AnyControllerOptions): options is KeyOptions {
  return Object.entries(options ?? {}).some(([name, value]) => name === 'informer' && value !== undefined)
}

function waitForOthersMs({ independentKeys }: KeyOptions): number {
  if (independentKeys === undefined) return STALLED_AFTER_MS
  return independentKeys ? 0 : Infinity
}
