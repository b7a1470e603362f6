// Programs that read their own writes from a view while the watch cache lags. They must send no whole list to etcd.
// They run on the mock server in late-events.test.ts, and on a real one in benchmarks/client/stall.
import { type CacheView, Controller, type KubeObject, type ResourceClient } from '@freshread/client'

export interface Subject {
  readonly objects: ResourceClient<KubeObject>
  /** A loaded view of `objects`. */
  readonly view: CacheView<KubeObject>
}

/** Creates `steps` objects in turn, and returns how many of its reads lacked an earlier one. */
export type LateEventProgram = (subject: Subject, steps: number) => Promise<number>

const PREFIX = 'step-'

export const LATE_EVENT_PROGRAMS = {
  async view({ objects, view }, steps) {
    let stale = 0
    for (let step = 0; step < steps; step++) {
      await objects.create({ metadata: { name: PREFIX + step } })
      if (countSteps(await view.list()) !== step + 1) stale++
    }
    return stale
  },

  /** Each reconcile creates one object. A last one only checks the view. */
  async controller({ objects, view }, steps) {
    const done = new AbortController()
    let created = 0
    let stale = 0
    const advance = async (): Promise<void> => {
      if (countSteps(view.getSnapshot().items ?? []) !== created) stale++
      if (created === steps) return done.abort()
      await objects.create({ metadata: { name: PREFIX + created++ } })
      controller.enqueue('default/steps')
    }
    // The key has no object, so that only the controller's barrier makes a reconcile wait for the watch.
    const controller = new Controller({
      for: view,
      filter: () => false,
      async reconcile() {},
      reconcileMissing: advance,
    })
    const failed = new Promise<never>((_, reject) => controller.on('error', reject))
    controller.enqueue('default/steps')
    await Promise.race([controller.run({ signal: done.signal }), failed]).finally(() => done.abort())
    return stale
  },
} satisfies Record<string, LateEventProgram>

function countSteps(items: readonly KubeObject[]): number {
  return items.filter(({ metadata }) => metadata?.name?.startsWith(PREFIX)).length
}
