import { expect, it, vi } from 'vitest'
import type { KubeObject } from '../../protocol/kube-types.ts'
import type { Store } from '../store/store.ts'
import { MissedObjects } from './missed-objects.ts'

it('reports an object as the server returned it, even if the caller of the request has changed it since', () => {
  const missed = new MissedObjects({} as Store<KubeObject>, (object) => object)
  const listener = vi.fn()
  missed.listeners.add(listener)
  const returned = { metadata: { name: 'a' } }
  missed.expect(returned)
  returned.metadata.name = 'changed'
  missed.reportAll()
  expect(listener).toHaveBeenCalledExactlyOnceWith({ metadata: { name: 'a' } })
})
