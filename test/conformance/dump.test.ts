import type { KubeObject } from '@freshread/core'
import { FakeClock } from '@freshread/core/testing'
import { createKubeServer, type KubeServer } from '@freshread/mock-server'
import * as fc from 'fast-check'
import { expect, test, vi } from 'vitest'
import { builtInResources } from '../../packages/mock-server/src/apiserver/registry/catalogue.ts'
import { loadScenarios } from './scenarios.ts'
import { oracleVersion } from '../support/real-server/files.ts'

/**
 * Matches manifests to skip: those that depend on an earlier step, and those with Go's zero time, which is written as
 * `null` and read back as absent.
 */
const UNSUITABLE = /\$\{|adminAccess|0001-01-01/

/** These warnings are expected, because two kinds have no valid sample, and a recorded TLS Secret has empty values. */
const EXPECTED_WARNING = /ClusterTrustBundle|PodCertificateRequest|data\[tls\.(crt|key)\] looks redacted/

/** Every object that the real server agreed to create in a recording, by kind. */
function recordedManifests(): Map<string, KubeObject[]> {
  const manifests = loadScenarios().flatMap(({ steps, expect: responses }) =>
    steps.flatMap((step) => {
      if (!('method' in step) || step.method !== 'POST' || typeof step.body !== 'object') return []
      const response = responses.find(({ id }) => id === step.id)
      const given = step.body as KubeObject
      if (response?.status !== 201 || !given.metadata?.name || UNSUITABLE.test(JSON.stringify(given))) return []
      const { apiVersion, kind, metadata } = Object(response.body) as KubeObject
      return [
        { ...given, apiVersion, kind, metadata: { ...given.metadata, namespace: metadata?.namespace } } as KubeObject,
      ]
    }),
  )
  return Map.groupBy(manifests, ({ kind }) => kind!)
}

const comparable = (objects: readonly KubeObject[]) =>
  objects.map((object) => ({ ...object, metadata: { ...object.metadata, resourceVersion: '' } }))

/** Disables admission plugins, so that the randomly chosen policies and quotas cannot reject the other objects. */
const admissionPlugins = Object.fromEntries(
  [
    'LimitRanger',
    'PodSecurity',
    'Priority',
    'RuntimeClass',
    'ResourceQuota',
    'MutatingAdmissionPolicy',
    'MutatingAdmissionWebhook',
    'ValidatingAdmissionPolicy',
    'ValidatingAdmissionWebhook',
  ].map((name) => [name, false]),
)

async function withServer<T>(options: object, use: (server: KubeServer) => Promise<T>): Promise<T> {
  const server = createKubeServer({
    emulatedVersion: oracleVersion,
    clock: new FakeClock(Date.UTC(2026, 11)),
    ...options,
  })
  return use(server).finally(() => server.close())
}

test('dump, load, dump gives equal objects of every kind, and so does loading twice', async () => {
  // Webhook configurations cause a warning.
  using _warn = vi.spyOn(console, 'warn').mockReturnValue()
  const recorded = recordedManifests()
  const kinds = new Set([...builtInResources()].filter(({ verbs }) => verbs.includes('watch')).map(({ kind }) => kind))
  // No recording creates these two kinds. Give them server-set metadata, because dumped objects load even if invalid.
  for (const kind of ['ClusterTrustBundle', 'PodCertificateRequest']) {
    const metadata = { name: 'a', uid: kind, resourceVersion: '1', creationTimestamp: '2026-01-02T03:04:05Z' }
    recorded.set(kind, [{ apiVersion: 'certificates.k8s.io/v1', kind, metadata, spec: { signerName: 'a.example/b' } }])
  }
  expect([...kinds].filter((kind) => !recorded.has(kind))).toEqual([])
  const oneOfEachKind = fc.tuple(...[...kinds].map((kind) => fc.constantFrom(...recorded.get(kind)!)))
  const roundTrip = fc.property(oneOfEachKind, async (manifests) => {
    const dump = await withServer({ admissionPlugins }, async (source) => {
      const first = await source.load(manifests, { onWarning: () => undefined })
      const second = await source.load(manifests, { onWarning: () => undefined })
      const identity = ({ kind, metadata, spec }: KubeObject) => [kind, metadata.uid, metadata.generation, spec]
      expect(second.map(identity)).toEqual(first.map(identity))
      return source.dump()
    })
    await withServer({}, async (target) => {
      for (let round = 0; round < 2; round++) {
        await target.load(dump, {
          onWarning: (message) => expect(message).toMatch(EXPECTED_WARNING),
        })
        expect(comparable(await target.dump())).toEqual(comparable(dump))
      }
    })
  })
  await fc.assert(roundTrip, { numRuns: 5, endOnFailure: true })
})
