'use client'

import { KubeCache, KubeClient } from '@freshread/client'
import { useLiveList } from '@freshread/client/react'
import type { Deployment } from '@freshread/client/types'
import { useState } from 'react'
import { deploymentsOf, explain } from '../lib/deployments'
import { Table } from './table'

export function Rows({ initial }: { initial: Deployment[] }) {
  // In state, so that the next user to sign in gets a new cache.
  const [view] = useState(() =>
    new KubeCache().of(deploymentsOf(new KubeClient({ baseURL: '/kube', defaults: '2027-01' }))),
  )
  const { items = initial, connection } = useLiveList(view, { initial })
  const [message, setMessage] = useState('')

  function remove(name: string) {
    setMessage('')
    view.resource.delete(name).catch((error) => setMessage(explain(error)))
  }

  return (
    <section className="card">
      {message && <p role="alert">{message}</p>}
      <Table items={items} connection={connection} onDelete={remove} />
    </section>
  )
}
