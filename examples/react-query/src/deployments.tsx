import { isKubeError } from '@freshread/client'
import { useConnection } from '@freshread/client/react'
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

// A row can be out of date, and a write can wait. Each write therefore states what the user saw.
async function scaleUp({ metadata: { name = '', uid } = {}, spec: { replicas = 1 } }: Deployment) {
  const operations = [
    { op: 'test', path: '/metadata/uid', value: uid },
    { op: 'test', path: '/spec/replicas', value: replicas },
    { op: 'replace', path: '/spec/replicas', value: replicas + 1 },
  ] as const
  return deployments.patch(name, operations, 'json').catch((error: unknown) => {
    if (!isKubeError(error) || error.code !== 422) throw error
    throw new Error(`Someone may have changed ${name} meanwhile: ${error.status?.message}`, { cause: error })
  })
}

function Alert({ error }: { error: unknown }) {
  if (!(error instanceof Error)) return null
  return <p role="alert">{(isKubeError(error) && error.status?.message) || error.message}</p>
}

export function Deployments() {
  const queryClient = useQueryClient()
  const list = useQuery(liveListQuery(queryClient, cache.of(deployments)))
  // One mutation runs any write that is passed to it, and stays pending until the list shows that write.
  const write = useMutation(freshMutation(queryClient, deployments, (send: () => Promise<unknown>) => send()))
  const [newName, setNewName] = useState('')
  const [opened, setOpened] = useState<Deployment>()
  // The rows stay after the watch has failed, and only the connection reports that.
  const connection = useConnection(cache.of(deployments))

  const create = (event: SyntheticEvent) => {
    event.preventDefault()
    write.mutate(() => createDeployment(newName), { onSuccess: () => setNewName('') })
  }
  const scale = (deployment: Deployment) => write.mutate(() => scaleUp(deployment))
  const remove = ({ metadata: { name = '', uid = '' } = {} }: Deployment) => {
    // The next row moves under the pointer, so without the question a double click would delete that one too.
    if (confirm(`Delete ${name}?`)) write.mutate(() => deployments.delete(name, { preconditions: { uid } }))
  }

  return (
    <fieldset disabled={write.isPending}>
      <legend>Deployments</legend>
      <form onSubmit={create}>
        <label>
          Name <input value={newName} onChange={(event) => setNewName(event.target.value)} />
        </label>{' '}
        <button>Create</button>
      </form>
      <Alert error={connection.error ?? list.error} />
      <Alert error={write.error} />
      {/* A second editor would discard the first one's text, and hide the result of its save. */}
      <Table items={list.data ?? []} canEdit={!opened} onScale={scale} onEdit={setOpened} onDelete={remove} />
      {opened && <Editor key={opened.metadata?.uid} opened={opened} onClose={() => setOpened(undefined)} />}
    </fieldset>
  )
}
