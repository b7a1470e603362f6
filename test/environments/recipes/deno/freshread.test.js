import { Informer, KubeClient } from '@freshread/client'
import { serve } from '@freshread/mock-server/http'
import { setupKubeServer } from '@freshread/mock-server/msw'
import { check } from './checks.js'

Deno.test('FreshRead', () => check({ setup: setupKubeServer, serve, KubeClient, Informer }))
