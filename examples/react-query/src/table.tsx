import type { Deployment } from '@freshread/client/types'

interface Props {
  items: readonly Deployment[]
  onScale: (name: string, replicas: number) => void
  onEdit: (name: string) => void
  onDelete: (name: string) => void
}

export function Table({ items, onScale, onEdit, onDelete }: Props) {
  return (
    <table>
      <thead>
        <tr>
          <th scope="col">Deployment</th>
          <th scope="col">Pods</th>
          <th scope="col">Actions</th>
        </tr>
      </thead>
      <tbody>
        {items.map(({ metadata: { name = '' } = {}, spec: { replicas = 1 } = {}, status }) => (
          <tr key={name}>
            <th scope="row">{name}</th>
            <td>
              {status?.readyReplicas ?? 0}/{replicas} ready
            </td>
            <td>
              <button onClick={() => onScale(name, replicas + 1)}>Scale up</button>{' '}
              <button onClick={() => onEdit(name)}>Edit</button> <button onClick={() => onDelete(name)}>Delete</button>
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}
