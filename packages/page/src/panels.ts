import type { ComponentType } from 'preact'
import { Caches } from './caches/caches.tsx'
import { Journal } from './journal/journal.tsx'

/** What stands under the timeline, one at a time. */
export interface Panel {
  /** In the address: `#caches`. */
  readonly id: string
  readonly title: string
  /** Loaded when it is first opened. It finds the server and all that is known of it by `usePage()`. */
  readonly load: () => Promise<ComponentType>
}

/** The panels, in the order of their tabs. A new one is plugged in here. */
export const PANELS: readonly Panel[] = [
  { id: 'caches', title: 'Caches', load: async () => Caches },
  { id: 'journal', title: 'Journal', load: async () => Journal },
  { id: 'objects', title: 'Objects', load: async () => (await import('./objects/objects.tsx')).Objects },
  // It creates a Deployment, so only the playground has it.
  ...(import.meta.env.MODE === 'site'
    ? [{ id: 'pods', title: 'Pods', load: async () => (await import('./pods/pods.tsx')).Pods }]
    : []),
  { id: 'lab', title: 'Lab', load: async () => (await import('./lab/lab.tsx')).Lab },
  { id: 'faults', title: 'Faults', load: async () => (await import('./faults/faults.tsx')).Faults },
]
