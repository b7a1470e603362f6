import { isKubeError } from '@freshread/client'
import { freshMutation, liveListQuery } from '@freshread/client/tanstack-query'
import type { Deployment } from '@freshread/client/types'
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { type SyntheticEvent, useState } from 'react'
import { Editor } from './editor.tsx'
import { cache, deployments } from './kube.ts'
import { deploymentOf } from './manifest.ts'
import { Table } from './table.tsx'

const NAME = /^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/

async function createDeployment(name: string) {
  // The server would also refuse the name, but with a paragraph for each field that contains it.
  if (!NAME.test(name)) throw new Error('Use up to 63 lowercase letters, digits and inner hyphens.')
  return deployments.create(deploymentOf(name))
}

export function Deployments() {
  const queryClient = useQueryClient()
  const list = useQuery(liveListQuery(queryClient, cache.of(deployments)))
  // One mutation runs any write that is passed to it, and stays pending until the list shows that write.
  const write = useMutation(freshMutation(queryClient, deployments, (send: () => Promise<unknown>) => send()))
  const [newName, setNewName] = useState('')
  const [opened, setOpened] = useState<Deployment>()
  const error = write.error ?? list.error

  const create = (event: SyntheticEvent) => {
    event.preventDefault()
    write.mutate(() => createDeployment(newName), { onSuccess: () => setNewName('') })
  }
  const scale = (name: string, replicas: number) => write.mutate(() => deployments.patch(name, { spec: { replicas } }))
  const edit = (name: string) => setOpened(list.data?.find(({ metadata }) => metadata?.name === name))
  const remove = (name: string) => write.mutate(() => deployments.delete(name))

  return (
    <fieldset disabled={write.isPending}>
      <legend>Deployments</legend>
      <form onSubmit={create}>
        <label>
          Name <input value={newName} onChange={(event) => setNewName(event.target.value)} />
        </label>{' '}
        <button>Create</button>
      </form>
      {error && <p role="alert">{(isKubeError(error) && error.status?.message) || error.message}</p>}
      <Table items={list.data ?? []} onScale={scale} onEdit={edit} onDelete={remove} />
      {opened && <Editor key={opened.metadata?.uid} opened={opened} onClose={() => setOpened(undefined)} />}
    </fieldset>
  )
}
