import { expect, it } from 'vitest'
import { abortable } from '../lib/deadline.ts'
import { nextSequence } from '../session/observations.ts'
import { SharedRequests } from './shared-requests.ts'

function setUp() {
  const requests = new SharedRequests<number>()
  const sent: { readonly signal: AbortSignal; respond(): void }[] = []
  const send = (signal: AbortSignal) => {
    const index = sent.length
    return abortable(new Promise<number>((resolve) => sent.push({ signal, respond: () => resolve(index) })), signal)
  }
  const run = (sentAfter = 0, signal?: AbortSignal) => requests.run('a', sentAfter, send, signal)
  return { requests, sent, run }
}

it('joins the latest request if it is recent enough, and never a finished one', async () => {
  const { sent, run } = setUp()
  const results = [run(), run(), run(nextSequence())]
  sent[0]!.respond()
  await Promise.all(results.slice(0, 2))
  results.push(run())
  sent[1]!.respond()
  expect(await Promise.all(results)).toEqual([0, 0, 1, 1])
  void run()
  expect(sent.map(({ signal }) => signal.aborted)).toEqual([false, false, false])
})

it('aborts a request only when its last caller does', async () => {
  const { sent, run } = setUp()
  const callers = [new AbortController(), new AbortController()]
  const results = callers.map(({ signal }) => run(0, signal))
  for (const [index, caller] of callers.entries()) {
    expect(sent[0]!.signal.aborted).toBe(false)
    caller.abort(new Error('left'))
    await expect(results[index]).rejects.toThrow('left')
  }
  expect(sent[0]!.signal.aborted).toBe(true)
})

it('abortAll rejects the requests in flight, and the next caller sends a new one', async () => {
  const { requests, sent, run } = setUp()
  const result = run()
  requests.abortAll(new Error('rewound'))
  void run()
  await expect(result).rejects.toThrow('rewound')
  expect(sent).toHaveLength(2)
})
