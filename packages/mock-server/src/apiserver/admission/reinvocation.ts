import type { KubeObject } from '@freshread/core'
import { copyJSON } from '@freshread/core/apiserver'
import { semanticEqual } from '../resources/fields.ts'

/**
 * Tracks whether mutating admission must run a second time, so that webhooks and policies can see changes that were made
 * after they ran (`apiserver: pkg/admission: ReinvocationContext`).
 */
export class Reinvocation {
  /** True during the second pass, which calls only webhooks and policies that ran in the first. */
  isReinvoke = false
  /** True if a mutation has requested a second pass. */
  shouldReinvoke = false
  readonly #plugins = new Map<string, PluginReinvocation>()

  /** Returns the reinvocation state of one plugin. */
  of(plugin: string): PluginReinvocation {
    return this.#plugins.getOrInsertComputed(plugin, () => new PluginReinvocation(this))
  }
}

/**
 * Tracks which webhooks or policies of one plugin must be reinvoked. The plugin identifies each of them by a unique name.
 */
export class PluginReinvocation {
  readonly #reinvocation: Reinvocation
  #previouslyInvoked = new Set<string>()
  readonly #toReinvoke = new Set<string>()
  #lastOutput: unknown

  constructor(reinvocation: Reinvocation) {
    this.#reinvocation = reinvocation
  }

  /**
   * Starts a pass. If another plugin has changed the object since this plugin's first pass, schedules reinvocation of
   * this plugin's webhooks or policies.
   */
  begin(object: KubeObject | undefined): void {
    if (this.#reinvocation.isReinvoke && !semanticEqual(this.#lastOutput, object)) this.#reinvokePrevious()
  }

  /** 0 in the first pass, 1 in the second. */
  get round(): number {
    return this.#reinvocation.isReinvoke ? 1 : 0
  }

  /**
   * Whether to skip the named webhook or policy. In the second pass, it is skipped unless it is scheduled for
   * reinvocation.
   */
  skips(name: string): boolean {
    return this.#reinvocation.isReinvoke && !this.#toReinvoke.has(name)
  }

  /**
   * Records that a webhook or policy has been invoked.
   *
   * @param isReinvocable whether its `reinvocationPolicy` is `IfNeeded`
   */
  invoked(name: string, changed: boolean, isReinvocable: boolean): void {
    if (changed) this.changed()
    if (isReinvocable) this.#previouslyInvoked.add(name)
  }

  /** Records that the object changed, and schedules reinvocation of the webhooks or policies that ran before. */
  changed(): void {
    this.#reinvokePrevious()
    this.#reinvocation.shouldReinvoke = true
  }

  end(object: KubeObject | undefined): void {
    this.#lastOutput = copyJSON(object)
  }

  #reinvokePrevious(): void {
    for (const name of this.#previouslyInvoked) this.#toReinvoke.add(name)
    this.#previouslyInvoked = new Set()
  }
}
