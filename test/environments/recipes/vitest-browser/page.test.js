import { Informer, KubeClient } from '@freshread/client'
import { setupKubeServer } from '@freshread/mock-server/msw'
import { test } from 'vitest'
import { check } from './checks.js'

// In a browser, the msw entry point resolves to the browser version of setupKubeServer.
test('FreshRead', () => check({ setup: setupKubeServer, KubeClient, Informer }))
