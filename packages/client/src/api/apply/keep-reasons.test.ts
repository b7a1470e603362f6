import { describe, expect, it } from 'vitest'
import { type Survey, isAlwaysKept, reasonToKeep } from './keep-reasons.ts'

interface Case {
  readonly apiVersion?: string
  readonly kind?: string
  readonly annotations?: Record<string, string>
  readonly status?: object
  /** What the survey has found. */
  readonly is?: readonly string[]
}

function judge({ apiVersion = 'v1', kind = 'ConfigMap', annotations = {}, status, is = [] }: Case) {
  const object = { apiVersion, kind, metadata: { name: 'a', uid: 'u', annotations }, status }
  const byUid = (fact: string) => new Map(is.includes(fact) ? [['u', `it is ${fact}`]] : [])
  const set = {
    foreignOwnerOf: () => (is.includes('owned') ? { kind: 'App', name: 'b' } : undefined),
    isLabeledByApply: () => !is.includes('copied'),
  }
  const facts = {
    used: byUid('used'),
    needed: { reasons: byUid('needed') },
    isElsewhere: () => is.includes('elsewhere'),
  }
  const survey = { set, namespace: 'default', ...facts } as unknown as Survey
  return { reason: reasonToKeep(object, survey), isAlways: isAlwaysKept(object, survey.set) }
}

const KEEP = { 'helm.sh/resource-policy': 'keep' }
const HOOK = { 'helm.sh/hook': 'pre-install', 'helm.sh/hook-delete-policy': 'hook-succeeded' }
const JOB = { apiVersion: 'batch/v1', kind: 'Job', annotations: HOOK }
const ended = (type: string, status = 'True') => ({ conditions: [{ type, status }] })

// The last case of each reason also has the next reason, which shows their precedence.
describe.each<[string, string, boolean, Case[]]>([
  [
    'holdsData',
    'can destroy data',
    true,
    [
      { kind: 'Namespace' },
      { kind: 'PersistentVolume' },
      { apiVersion: 'apiextensions.k8s.io/v1', kind: 'CustomResourceDefinition' },
      { kind: 'PersistentVolumeClaim', annotations: KEEP },
    ],
  ],
  [
    'marked',
    'it has the annotation',
    true,
    [
      { annotations: { 'helm.sh/hook': 'pre-install' } },
      { annotations: { 'kustomize.toolkit.fluxcd.io/prune': 'disabled' } },
      { annotations: { 'argocd.argoproj.io/sync-options': 'Prune=false' } },
      { ...JOB, annotations: { ...HOOK, ...KEEP } },
    ],
  ],
  [
    'runningHook',
    'a hook that is still running',
    false,
    [
      { kind: 'Pod', annotations: HOOK },
      { ...JOB, status: ended('Failed', 'False') },
      { ...JOB, is: ['used'] },
    ],
  ],
  ['stillUsed', 'it is used', false, [{ is: ['used', 'needed'] }]],
  ['needed', 'it is needed', false, [{ is: ['needed', 'copied'] }]],
  ['needed', 'it is needed', true, [{ is: ['needed', 'owned'] }]],
  ['foreignOwner', 'it belongs to App b', true, [{ is: ['owned', 'copied'] }]],
  ['copy', 'it may be a copy', false, [{ is: ['copied', 'elsewhere'] }]],
  ['otherEnvironment', "pass namespace: 'default'", false, [{ is: ['elsewhere'] }]],
])('the reason %s', (_, text, isAlways, cases) => {
  it.each(cases)('keeps %j', (given) => {
    expect(judge(given)).toEqual({ reason: expect.stringContaining(text), isAlways })
  })
})

it.each<Case>([
  {},
  { annotations: HOOK },
  { apiVersion: 'example.com/v1', kind: 'Namespace' },
  { kind: 'Pod', annotations: HOOK, status: { phase: 'Failed' } },
  { ...JOB, status: ended('Complete') },
  { ...JOB, status: ended('Failed') },
])('no reason keeps %j', (given) => {
  expect(judge(given)).toEqual({ reason: undefined, isAlways: false })
})
