// Pairs of concurrent changes. A model wrote them and labelled them as compatible or conflicting. They are not a sample of
// real edits, and they leave out the losses that docs/client/editing.md lists.
import type { KubeObject } from '@freshread/client'
import type { Deployment, Secret, Service } from '@freshread/client/types'
import { DEPLOYMENT, PIPELINE, type Pipeline, SECRET, SERVICE } from './objects.ts'

type Change<T> = (object: T) => unknown

interface Options {
  /** No object can satisfy both sides, so a save that succeeds has lost a change. */
  readonly isConflict?: boolean
  /** The order of lists is part of the change. Otherwise, any order of named items and finalizers is accepted. */
  readonly isOrdered?: boolean
  /** How the other writer stores its change. Default: an update. */
  readonly via?: 'status' | 'recreate'
}

export interface Case extends Options {
  readonly title: string
  readonly object: KubeObject
  /** Both functions change the object in place. */
  readonly user: Change<KubeObject>
  readonly other: Change<KubeObject>
}

function casesOf<T extends KubeObject>(
  object: T,
  rows: [string, user: Change<T>, other: Change<T>, Options?][],
): Case[] {
  return rows.map(([title, user, other, options]) => ({
    title: `${object.kind}: ${title}`,
    object,
    user: (version) => user(version as T),
    other: (version) => other(version as T),
    ...options,
  }))
}

const CONFLICT = { isConflict: true }
const ORDERED = { isOrdered: true }

const named = <T extends { name?: string }>(items: T[] | undefined, name: string): T =>
  items!.find((item) => item.name === name)!
const remove = (items: { name?: string }[] | undefined, name: string) =>
  items!.splice(items!.indexOf(named(items, name)), 1)
const label = (key: string) => (object: KubeObject) =>
  (object.metadata!.labels = { ...object.metadata!.labels, [key]: 'yes' })
const annotate = (key: string) => (object: KubeObject) =>
  (object.metadata!.annotations = { ...object.metadata!.annotations, [key]: 'yes' })

const pod = (deployment: Deployment) => deployment.spec!.template.spec!
const web = (deployment: Deployment) => named(pod(deployment).containers, 'web')
const scale = (replicas: number) => (deployment: Deployment) => (deployment.spec!.replicas = replicas)
const setImage = (name: string, tag: number) => (deployment: Deployment) =>
  (named(pod(deployment).containers, name).image = `${name}:${tag}`)
const addEnv = (name: string) => (deployment: Deployment) => web(deployment).env!.push({ name, value: name })
const renameEnv = (name: string) => (deployment: Deployment) => (named(web(deployment).env, 'MODE').name = name)
const removeDebug = (deployment: Deployment) => remove(web(deployment).env, 'DEBUG')
const addArg = (arg: string) => (deployment: Deployment) => web(deployment).args!.push(arg)
const tolerate = (key: string) => (deployment: Deployment) =>
  pod(deployment).tolerations!.push({ key, operator: 'Exists' })
const addVolume = (source: object) => (deployment: Deployment) =>
  pod(deployment).volumes!.push({ name: 'data', ...source })
const limit = (name: string, quantity: string) => (deployment: Deployment) =>
  (web(deployment).resources = { limits: { ...web(deployment).resources?.limits, [name]: quantity } })

const setData = (key: string, text: string) => (secret: Secret) => (secret.data = { ...secret.data, [key]: btoa(text) })
const setText = (key: string, text: string) => (secret: Secret) => (secret.stringData = { [key]: text })

const addPort = (name: string, port: number) => (service: Service) => service.spec!.ports!.push({ name, port })
const retarget = (name: string, port: number) => (service: Service) =>
  (named(service.spec!.ports, name).targetPort = port)

const schedule = (when: string) => (pipeline: Pipeline) => (pipeline.spec.schedule = when)
const addStep = (name: string, index: number) => (pipeline: Pipeline) =>
  pipeline.spec.steps.splice(index, 0, { name, run: name })
const addRule = (branch: string) => (pipeline: Pipeline) => pipeline.spec.rules.push({ branch })

// prettier-ignore
export const CASES: readonly Case[] = [
  ...casesOf(DEPLOYMENT, [
    ['an image, and a status write', setImage('web', 2), (d) => (d.status = { replicas: 2, observedGeneration: 1 }), { via: 'status' }],
    ['an image, and scaling', setImage('web', 2), scale(5)],
    ['the images of two containers', setImage('web', 2), setImage('proxy', 2)],
    ['the same new image', setImage('web', 2), setImage('web', 2)],
    ['two new variables', addEnv('A'), addEnv('B')],
    ['a removed variable, and a new one', removeDebug, addEnv('B')],
    ['a new container, and an image', (d) => pod(d).containers.push({ name: 'logs', image: 'logs:1' }), setImage('web', 2)],
    ['swapped init containers, and the image of one', (d) => (pod(d).initContainers = pod(d).initContainers!.toReversed()), (d) => (named(pod(d).initContainers, 'warm').image = 'warm:2'), ORDERED],
    ['the first annotations', annotate('mine'), annotate('theirs')],
    ['the first limits', limit('cpu', '1'), limit('memory', '1Gi')],
    ['a removed finalizer, and a new one', (d) => d.metadata!.finalizers!.shift(), (d) => d.metadata!.finalizers!.push('example.com/audit')],
    ['two new arguments', addArg('--verbose'), addArg('--tls')],
    ['two new tolerations', tolerate('gpu'), tolerate('arm')],
    ['both remove a variable, and the user adds one', (d) => { web(d).env = [...web(d).env!.filter(({ name }) => name !== 'DEBUG'), { name: 'A', value: 'a' }] }, removeDebug],
    ['two replica counts', scale(3), scale(5), CONFLICT],
    ['two images of one container', setImage('web', 2), setImage('web', 3), CONFLICT],
    ['a removed container, and its image', (d) => remove(pod(d).containers, 'proxy'), setImage('proxy', 2), CONFLICT],
    ['two renames of a variable', renameEnv('SPEED'), renameEnv('PROFILE'), CONFLICT],
    ['two new volumes of one name', addVolume({ emptyDir: {} }), addVolume({ configMap: { name: 'files' } }), CONFLICT],
    ['a recreated object', scale(3), setImage('web', 9), { ...CONFLICT, via: 'recreate' }],
  ]),
  ...casesOf(SECRET, [
    ['a new key, and a rotated password', setData('host', 'db'), setData('password', 'rotated')],
    ['non-ASCII stringData, and a rotated password', setText('user', 'jürgen€'), setData('password', 'rotated')],
    ['a removed key, and a new one', (s) => delete s.data!['user'], setData('token', 'abc')],
    ['a label, and a rotated password', label('mine'), setData('password', 'rotated')],
    ['two passwords', setData('password', 'mine'), setData('password', 'rotated'), CONFLICT],
    ['a password in stringData, and a rotated one', setText('password', 'mine'), setData('password', 'rotated'), CONFLICT],
    ['a removed password, and a rotated one', (s) => delete s.data!['password'], setData('password', 'rotated'), CONFLICT],
  ]),
  ...casesOf(SERVICE, [
    ['two new ports', addPort('https', 443), addPort('metrics', 9090)],
    ['the targets of two ports', retarget('http', 8080), retarget('admin', 8081)],
    ['a selector, and an annotation', (s) => (s.spec!.selector!['tier'] = 'edge'), annotate('theirs')],
    ['a renamed port, and its target', (s) => (s.spec!.ports![0]!.name = 'web'), retarget('http', 8080)],
    ['two targets of one port', retarget('http', 8080), retarget('http', 8000), CONFLICT],
    ['a target, and a removed port', retarget('admin', 8081), (s) => remove(s.spec!.ports, 'admin'), CONFLICT],
  ]),
  ...casesOf(PIPELINE, [
    ['a field, and a status write', schedule('hourly'), (p) => (p.status = { lastRun: '2026-01-01T00:00:00Z' })],
    ['two steps', (p) => (named(p.spec.steps, 'build').run = 'make all'), (p) => (named(p.spec.steps, 'test').run = 'make check')],
    ['a new first step, and a new last one', addStep('lint', 0), addStep('deploy', 2), ORDERED],
    ['a field, and the last digit of a 64-bit integer', schedule('hourly'), (p) => (p.spec.runId = 9007199254740992n)],
    ['two new rules without names', addRule('next'), addRule('stable')],
    ['two schedules', schedule('hourly'), schedule('weekly'), CONFLICT],
    ['a changed map, and its removal', (p) => (p.spec.notify!.onSuccess = true), (p) => delete p.spec.notify, CONFLICT],
  ]),
]
