import { test } from 'bun:test'
import { Informer, KubeClient } from '@freshread/client'
import { serve } from '@freshread/mock-server/http'
import { setupKubeServer } from '@freshread/mock-server/msw'
import { check } from './checks.js'

test('FreshRead', () => check({ setup: setupKubeServer, serve, KubeClient, Informer }))
