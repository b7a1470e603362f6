'use client'

import { KubeCache, KubeClient } from '@freshread/client'
import { useLiveList } from '@freshread/client/react'
import type { Deployment } from '@freshread/client/types'
import { useState } from 'react'
import { deploymentsOf, explain } from '../lib/deployments'

export function Rows({ initial }: { initial: Deployment[] }) {
  // In state, so that the next user to sign in gets a new cache.
  const [view] = useState(() => new KubeCache().of(deploymentsOf(new KubeClient({ baseURL: '/kube' }))))
  const { items = initial, connection } = useLiveList(view, { initial })
  const [message, setMessage] = useState('')

  function remove(name: string) {
    setMessage('')
    view.resource.delete(name).catch((error) => setMessage(explain(error)))
  }

  return (
    <section className="card">
      {message && <p role="alert">{message}</p>}
      <table>
        <thead>
          <tr>
            <th>Deployment</th>
            <th>Container image</th>
            <th>Pods</th>
            <th>Actions</th>
          </tr>
        </thead>
        <tbody>
          {items.map(({ metadata: { name = '', uid } = {}, spec, status }) => (
            <tr key={uid}>
              <th scope="row">{name}</th>
              <td>{spec?.template.spec?.containers[0]?.image}</td>
              <td>
                <span className={status?.readyReplicas === spec?.replicas ? 'badge good' : 'badge'}>
                  {status?.readyReplicas ?? 0}/{spec?.replicas} ready
                </span>
              </td>
              <td>
                <button className="quiet" aria-label={`Delete ${name}`} onClick={() => remove(name)}>
                  Delete
                </button>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      <footer>
        {items.length || 'None'} in the namespace “team”
        <span role="status" className={connection === 'live' ? 'badge good' : 'badge'}>
          {connection}
        </span>
      </footer>
    </section>
  )
}
