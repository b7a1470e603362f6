// Checked by `pnpm check types`, and never run.
import type { KubeClient, Scale } from '@freshread/client'
import { expectTypeOf } from 'vitest'
import type { Stored } from '../../src/index.ts'

declare const kube: KubeClient
const deployments = kube.resource('apps/v1', 'deployments')

expectTypeOf(deployments.subresource('status').get('web')).toEqualTypeOf(deployments.get('web'))
expectTypeOf(deployments.subresource<Scale>('scale').get('web')).toEqualTypeOf<Promise<Stored<Scale>>>()
