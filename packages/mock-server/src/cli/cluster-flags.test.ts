import { Command } from 'commander'
import { expect, it } from 'vitest'
import { addClusterFlags, readClusterFlags } from './cluster-flags.ts'

async function read(line: string) {
  const command = new Command().exitOverride().configureOutput({ writeErr: () => {} })
  addClusterFlags(command)
  return readClusterFlags(command.parse(line.split(' '), { from: 'user' }).opts())
}

it.each([
  ['--delays realistic', { delays: {} }],
  ['--delays seed=7,start=1-2 --delays termination=0', { delays: { seed: 7, start: [1, 2], termination: 0 } }],
  ['--cluster-mode chart', { mode: 'chart' }],
  ['--max-pods 9', { maxPods: 9 }],
])('%s implies a cluster with %j', async (line, options) => {
  expect(await read(line)).toEqual({ nodes: 1, images: {}, ...options })
})

it.each([
  ['--delays start=1s', 'Expected realistic, name=ms or name=min-max, got start=1s'],
  ['--cluster-mode helm', 'guess, strict, chart'],
  ['--max-pods 0', 'Expected an integer from 1'],
])('rejects %s', async (line, message) => {
  await expect(read(line)).rejects.toThrow(message)
})
