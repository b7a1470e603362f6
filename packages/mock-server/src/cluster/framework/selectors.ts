import type { LabelSelector } from './objects.ts'

type Labels = Readonly<Record<string, string>>
type Requirement = NonNullable<LabelSelector['matchExpressions']>[number]

/** A missing selector matches nothing, and an empty one everything. */
export function matchesSelector(selector: LabelSelector | undefined, labels: Labels = {}): boolean {
  if (!selector) return false
  const { matchLabels = {}, matchExpressions = [] } = selector
  for (const key in matchLabels) if (labels[key] !== matchLabels[key]) return false
  return matchExpressions.every((requirement) => matchesRequirement(requirement, labels))
}

/** Also supports `Gt` and `Lt`, which only node selectors allow. */
function matchesRequirement({ key, operator, values = [] }: Requirement, labels: Labels): boolean {
  if (!Object.hasOwn(labels, key)) return operator === 'NotIn' || operator === 'DoesNotExist'
  const value = labels[key]!
  switch (operator) {
    case 'In':
      return values.includes(value)
    case 'NotIn':
      return !values.includes(value)
    case 'Gt':
      return /^\d+$/.test(value) && Number(value) > Number(values[0])
    case 'Lt':
      return /^\d+$/.test(value) && Number(value) < Number(values[0])
    default:
      return operator === 'Exists'
  }
}
