import { Informer, KubeClient } from '@freshread/client'
import { setupKubeServer } from '@freshread/mock-server/msw'
import { test } from 'vitest'
import { check } from './checks.js'

// In a page, this import leads to what intercepts there.
test('FreshRead', () => check({ setup: setupKubeServer, KubeClient, Informer }))
