// Checked by `pnpm check types`, and never run.
import { Controller, type KubeCache, type KubeClient, generationChanged, labelsChanged } from '@freshread/client'
import { type OperatorOptions, runOperator } from '@freshread/client/node'
import type { Node, Pod } from '@freshread/client/types'
import { expectTypeOf, test, vi } from 'vitest'
import type { Stored } from '../../src/index.ts'

declare const kube: KubeClient
declare const cache: KubeCache

test('a predicate for any object keeps the type of the source', () => {
  const nodes = cache.of(kube.resource('v1', 'nodes'))
  new Controller({
    for: cache.of(kube.resource('v1', 'pods')),
    predicate: generationChanged,
    reconcile: async (pod) => void expectTypeOf(pod).toEqualTypeOf<Stored<Pod>>(),
  })
    .watches(nodes, (node) => node.spec?.podCIDRs ?? [], { predicate: labelsChanged })
    .owns(nodes, { predicate: (node) => expectTypeOf(node).toEqualTypeOf<Node | undefined>() })
})

test('a controller inside runOperator keeps its object type', () => {
  void runOperator({
    name: 'a',
    controllers: ({ kube: client, cache: views }) => [
      new Controller({
        for: views.of(client.resource('v1', 'pods')),
        reconcile: async (pod) => void expectTypeOf(pod.spec?.nodeName).toEqualTypeOf<string | undefined>(),
      }),
    ],
  })
})

test('an operator needs controllers or webhooks', () => {
  void runOperator({ name: 'a', webhooks: [{ path: '/a', fetch: async () => new Response() }] })
  // @ts-expect-error -- it would have nothing to run
  void runOperator({ name: 'a' })
})

test('wrappers and spies of runOperator can rely on controllers', () => {
  const wrappers: (typeof runOperator)[] = [
    (options) => runOperator({ ...options, port: 0 }),
    async ({ controllers }) => void controllers.length,
    (options: OperatorOptions) => runOperator(options),
    vi.fn(runOperator),
  ]
  expectTypeOf<Parameters<(typeof wrappers)[0]>>().toEqualTypeOf<[OperatorOptions]>()
})
