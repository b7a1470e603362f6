const test = require('node:test')
const { Informer, KubeClient } = require('@freshread/client')
const { serve } = require('@freshread/mock-server/http')
const { setupKubeServer } = require('@freshread/mock-server/msw')
const { check } = require('./checks.cjs')

test('FreshRead', () => check({ setup: setupKubeServer, serve, KubeClient, Informer }))
