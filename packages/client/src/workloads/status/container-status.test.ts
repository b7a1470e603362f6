import { expect, it } from 'vitest'
import type { Pod } from '../../api/types/objects.generated.ts'
import { cannotRunAgain } from './container-status.ts'

const c = { name: 'c' }
const rule = (operator: string, action = 'Restart') => ({
  restartPolicy: 'Never',
  restartPolicyRules: [{ action, exitCodes: { operator, values: [42] } }],
})

it.each<[string, object, number, boolean]>([
  ['Never', { containers: [c] }, 1, true],
  ['OnFailure', { containers: [c] }, 0, true],
  ['OnFailure', { containers: [c] }, 1, false],
  ['Always', { containers: [c] }, 0, false],
  ['Always', { containers: [{ ...c, restartPolicy: 'Never' }] }, 1, true],
  ['Always', { initContainers: [c] }, 0, true],
  ['Always', { initContainers: [c] }, 1, false],
  ['Never', { initContainers: [{ ...c, restartPolicy: 'Always' }] }, 0, false],
  ['Always', { ephemeralContainers: [c] }, 1, true],
  ['Never', { containers: [{ ...c, ...rule('In') }] }, 42, false],
  ['Never', { containers: [{ ...c, ...rule('In') }] }, 1, true],
  ['Never', { containers: [{ ...c, ...rule('NotIn') }] }, 42, true],
  ['Never', { containers: [{ ...c, ...rule('NotIn') }] }, 1, false],
  ['Never', { containers: [c, { name: 'other', ...rule('In', 'RestartAllContainers') }] }, 0, false],
])('with the policy %s, %j and exit code %i, cannotRunAgain returns %s', (restartPolicy, spec, exitCode, expected) => {
  const containerStatuses = [{ ...c, state: { terminated: { exitCode } } }]
  const pod = { spec: { restartPolicy, ...spec }, status: { phase: 'Running', containerStatuses } }
  expect(cannotRunAgain(pod as unknown as Pod, 'c')).toBe(expected)
})
