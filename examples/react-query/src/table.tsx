import type { Deployment } from '@freshread/client/types'

interface Props {
  items: readonly Deployment[]
  canEdit: boolean
  onScale: (deployment: Deployment) => void
  onEdit: (deployment: Deployment) => void
  onDelete: (deployment: Deployment) => void
}

export function Table({ items, canEdit, onScale, onEdit, onDelete }: Props) {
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
        {items.map((item) => (
          <tr key={item.metadata?.uid}>
            <th scope="row">{item.metadata?.name}</th>
            <td>
              {item.status?.readyReplicas ?? 0}/{item.spec.replicas} ready
            </td>
            <td>
              <button onClick={() => onScale(item)}>Scale up</button>{' '}
              <button disabled={!canEdit} onClick={() => onEdit(item)}>
                Edit
              </button>{' '}
              <button onClick={() => onDelete(item)}>Delete</button>
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}
