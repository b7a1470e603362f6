// Runs the release that $RELEASE names, or prints its manifests.
import assert from 'node:assert/strict'
import { runOperator } from '@freshread/client/node'
import { RELEASES, type ReleaseName, manifestsOf } from './releases.ts'

const { RELEASE, READY, PORT, TLS_PORT, TLS_CERT_FILE, TLS_KEY_FILE } = process.env
const release = RELEASE as ReleaseName

if (process.argv.includes('--manifests')) {
  console.log(JSON.stringify(manifestsOf(release)))
} else {
  await runOperator({
    name: 'volumes',
    port: Number(PORT),
    controllers: () => [],
    readyChecks: { suite: () => assert.equal(READY, 'true') },
    webhooks: RELEASES[release]().webhooks,
    webhookServer: { port: Number(TLS_PORT), certFile: TLS_CERT_FILE, keyFile: TLS_KEY_FILE },
  })
}
