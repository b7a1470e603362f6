import { freshMutation, liveListQuery } from '@freshread/client/tanstack-query'
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { cache, deployments } from './kube.ts'
import { deploymentOf } from './manifest.ts'

export function Deployments() {
  const queryClient = useQueryClient()
  const list = useQuery(liveListQuery(queryClient, cache.of(deployments)))
  // Stays pending until the list shows the write.
  const write = useMutation(freshMutation(queryClient, deployments, (send: () => Promise<unknown>) => send()))
  const [newName, setNewName] = useState('')
  const error = write.error ?? list.error

  const create = () =>
    write.mutate(() => deployments.create(deploymentOf(newName)), { onSuccess: () => setNewName('') })
  const scale = (name: string, replicas: number) => write.mutate(() => deployments.patch(name, { spec: { replicas } }))
  const remove = (name: string) => write.mutate(() => deployments.delete(name))

  return (
    <fieldset disabled={write.isPending}>
      <legend>Deployments</legend>
      <label>
        Name <input value={newName} onChange={(event) => setNewName(event.target.value)} />
      </label>{' '}
      <button onClick={create}>Create</button>
      {error && <p role="alert">{error.message}</p>}
      <table>
        <tbody>
          {list.data?.map(({ metadata: { name = '' } = {}, spec: { replicas = 1 } = {}, status }) => (
            <tr key={name}>
              <th scope="row">{name}</th>
              <td>
                {status?.readyReplicas ?? 0}/{replicas} ready
              </td>
              <td>
                <button onClick={() => scale(name, replicas + 1)}>Scale up</button>{' '}
                <button onClick={() => remove(name)}>Delete</button>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </fieldset>
  )
}
