import { expect, it } from 'vitest'
import { Severity, podProblem, quote } from './pod-problem.ts'

const running = { name: 'c', ready: true, state: { running: {} } }
const exited = (exitCode: number, reason: string, message?: string) => ({ terminated: { exitCode, reason, message } })
const spec = { initContainers: [{ name: 'proxy', restartPolicy: 'Always' }] }

it.each<[string, keyof typeof Severity, object]>([
  ['Pending', 'starting', {}],
  ['container c is running', 'none', { containerStatuses: [running] }],
  [
    'container c is running (restarts: 3, last exited with code 137: OOMKilled)',
    'minor',
    { containerStatuses: [{ ...running, restartCount: 3, lastState: exited(137, 'OOMKilled') }] },
  ],
  [
    'container c exited with code 0: Completed (restarts: 2)',
    'broken',
    { containerStatuses: [{ name: 'c', restartCount: 2, state: exited(0, 'Completed') }] },
  ],
  [
    'container d exited with code 128: StartError: no such file',
    'broken',
    { containerStatuses: [running, { name: 'd', state: exited(128, 'StartError', 'no such file') }] },
  ],
  [
    'Evicted: The node was low on memory.',
    'broken',
    {
      phase: 'Failed',
      reason: 'Evicted',
      message: 'The node was low on memory.',
      containerStatuses: [{ name: 'c', state: exited(137, 'Error') }],
    },
  ],
  [
    'container c exited with code 1',
    'broken',
    {
      phase: 'Failed',
      initContainerStatuses: [{ name: 'proxy', state: exited(143, 'Error') }],
      containerStatuses: [{ name: 'c', state: exited(1, 'Error') }],
    },
  ],
  [
    'init container proxy is waiting: ErrImagePull',
    'broken',
    {
      initContainerStatuses: [{ name: 'proxy', state: { waiting: { reason: 'ErrImagePull' } } }],
      containerStatuses: [{ name: 'c', state: { waiting: { reason: 'PodInitializing' } } }],
    },
  ],
  [
    'not ready: ReadinessGatesNotReady',
    'unready',
    {
      containerStatuses: [running],
      conditions: [{ type: 'Ready', status: 'False', reason: 'ReadinessGatesNotReady' }],
    },
  ],
])('finds "%s", with the severity %s', (text, severity, status) => {
  expect(podProblem({ spec, status } as never)).toEqual({ text, severity: Severity[severity] })
})

it("puts a container's output on one line, without control characters", () => {
  expect(quote('Unhealthy', 'a\r\n\tb\u001B[2J\n')).toBe('Unhealthy: a b [2J')
})

it('shortens a long message', () => {
  expect(quote('x'.repeat(4096))).toBe(`${'x'.repeat(500)}…`)
})
