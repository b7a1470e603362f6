const { Informer, KubeClient } = require('@freshread/client')
const { serve } = require('@freshread/mock-server/http')
const { check } = require('./checks.cjs')

// Without --experimental-vm-modules this throws, and the check uses serve().
const setup = () => require('@freshread/mock-server/msw').setupKubeServer()

test('FreshRead', () => check({ setup, serve, KubeClient, Informer }))
