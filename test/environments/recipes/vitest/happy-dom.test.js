// @vitest-environment happy-dom
import { Informer, KubeClient } from '@freshread/client'
import { setupKubeServer } from '@freshread/mock-server/msw'
import { test } from 'vitest'
import { check } from './checks.js'

test('FreshRead', () => check({ setup: setupKubeServer, KubeClient, Informer }))
