'use client'

import { KubeCache, KubeClient } from '@freshread/client'
import { useLiveList } from '@freshread/client/react'
import type { Deployment } from '@freshread/client/types'
import { useState } from 'react'
import { deploymentsOf, explain, explainWrite } from '../lib/deployments'
import { Table } from './table'

export function Rows({ initial }: { initial: Deployment[] }) {
  // In state, so that the next user to sign in gets a new cache.
  const [view] = useState(() => new KubeCache().of(deploymentsOf(new KubeClient({ baseURL: '/kube' }))))
  const { items = initial, connection, error } = useLiveList(view, { initial })
  const [message, setMessage] = useState('')

  function remove(name: string, uid: string) {
    // The next row moves under the pointer, so without the question a double click would delete that one too.
    if (!confirm(`Delete ${name}?`)) return
    setMessage('')
    // A row can be out of date, and the uid protects a new Deployment that has the same name.
    view.resource.delete(name, { preconditions: { uid } }).catch((error) => setMessage(explainWrite(error)))
  }

  return (
    <section className="card">
      {message && <p role="alert">{message}</p>}
      {/* The rows stay after an error, although they may be out of date. */}
      {error !== undefined && <p role="alert">{explain(error)}</p>}
      <Table items={items} connection={connection} onDelete={remove} />
    </section>
  )
}
