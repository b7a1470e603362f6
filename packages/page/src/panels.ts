import type { ComponentType } from 'preact'
import { Caches } from './caches/caches.tsx'
import { Faults } from './faults/faults.tsx'
import { Journal } from './journal/journal.tsx'

/** The content of a tab. */
export interface Panel {
  /** The panel's URL fragment, such as `caches` for `#caches`. */
  readonly id: string
  readonly title: string
  /** Whether the timeline starts open or as a one-line summary. By default, the tab has none. */
  readonly timeline?: 'open' | 'summary'
  readonly needsCluster?: boolean
  /** The component, or a function that downloads it when the tab is first opened. It gets its state from `usePage()`. */
  readonly content: ComponentType | { readonly load: () => Promise<ComponentType> }
}

/** The panels, in tab order. Register new panels here. */
export const PANELS: readonly Panel[] = [
  {
    id: 'workloads',
    title: 'Workloads',
    needsCluster: true,
    content: { load: async () => (await import('./workloads/workloads.tsx')).Workloads },
  },
  { id: 'caches', title: 'Caches', timeline: 'open', content: Caches },
  { id: 'journal', title: 'Journal', timeline: 'open', content: Journal },
  {
    id: 'objects',
    title: 'Objects',
    timeline: 'summary',
    content: { load: async () => (await import('./objects/objects.tsx')).Objects },
  },
  // It creates a Deployment, so only the playground has it.
  ...(import.meta.env.MODE === 'site'
    ? [{ id: 'pods', title: 'Pods', content: { load: async () => (await import('./pods/pods.tsx')).Pods } }]
    : []),
  { id: 'lab', title: 'Lab', content: { load: async () => (await import('./lab/lab.tsx')).Lab } },
  {
    id: 'faults',
    title: 'Faults',
    timeline: 'summary',
    content: Faults,
  },
]
