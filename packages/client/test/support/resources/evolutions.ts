// Four changes of a schema, modelled on CronJob, HorizontalPodAutoscaler, Certificate and Cluster API's Machine.
import { z } from 'zod'
import { type Release, type Spec, keyed } from './release.ts'

/** A merge patch in one version, and the patch that describes its effect on the other. */
type Edit = readonly [version: 'v1' | 'v2', patch: Spec, effect: Spec, verb?: 'patch']

export interface Evolution extends Release {
  /** The edits to apply in order. The first edit creates the object. */
  readonly edits: readonly Edit[]
}

const [text, int] = [z.string().optional(), z.int().optional()]
const part = z.string().default('*')

const cronJob: Evolution = {
  v1: { schedule: z.string(), suspend: z.boolean().optional(), note: text },
  v2: { schedule: z.object({ minute: part, hour: part }), suspend: z.boolean().optional(), timeZone: text },
  to({ schedule, timeZone, ...rest }, kept) {
    kept.set('timeZone', timeZone)
    return {
      ...rest,
      schedule: schedule && `${schedule.minute ?? '*'} ${schedule.hour ?? '*'}`,
      note: kept.get('note'),
    }
  },
  from({ schedule, note, ...rest }, kept) {
    kept.set('note', note)
    const [minute, hour] = schedule?.split(' ') ?? []
    return { ...rest, schedule: schedule && { minute, hour }, timeZone: kept.get('timeZone') }
  },
  edits: [
    ['v2', { schedule: { minute: '0', hour: '3' }, timeZone: 'UTC' }, { schedule: '0 3' }],
    ['v1', { note: 'nightly', suspend: true }, { suspend: true }],
    ['v2', { schedule: { hour: '4' } }, { schedule: '0 4' }],
    ['v1', { schedule: '5 *' }, { schedule: { minute: '5', hour: '*' } }],
    ['v2', { timeZone: 'Asia/Tokyo' }, {}],
    ['v1', { suspend: null }, { suspend: null }],
    ['v2', { timeZone: null }, {}],
    ['v1', { note: null }, {}],
  ],
}

const metric = (name: string, target: number): Spec => ({ name, target })
const [memory, queue] = [metric('memory', 70), metric('queue', 5)]

const autoscaler: Evolution = {
  v1: { max: z.int(), cpu: int },
  v2: { max: z.int(), metrics: z.array(z.object({ name: z.string(), target: z.int() })).optional(), window: int },
  to({ metrics, window, ...rest }, kept) {
    const others = metrics?.filter(({ name }: Spec) => name !== 'cpu')
    kept.set('metrics', others?.length ? others : undefined)
    kept.set('window', window)
    return { ...rest, cpu: metrics?.find(({ name }: Spec) => name === 'cpu')?.target }
  },
  from({ cpu, ...rest }, kept) {
    const metrics = [...(kept.get<Spec[]>('metrics') ?? []), ...(cpu === undefined ? [] : [metric('cpu', cpu)])]
    return { ...rest, metrics: metrics.length > 0 ? metrics : undefined, window: kept.get('window') }
  },
  edits: [
    ['v2', { max: 5, metrics: [memory], window: 60 }, { max: 5 }],
    ['v1', { cpu: 80 }, { metrics: [memory, metric('cpu', 80)] }],
    ['v1', { cpu: 50, max: 9 }, { metrics: [memory, metric('cpu', 50)], max: 9 }],
    // Use a patch. In v2 this field is part of another manager's atomic list, so an apply cannot remove it.
    ['v1', { cpu: null }, { metrics: [memory] }, 'patch'],
    ['v2', { metrics: [queue, memory, metric('cpu', 10)] }, { cpu: 10 }],
    ['v1', { cpu: 20 }, { metrics: [queue, memory, metric('cpu', 20)] }],
    ['v2', { metrics: [queue], window: null }, { cpu: null }],
    ['v1', { max: 2 }, { max: 2 }],
  ],
}

const dnsNames = z.array(z.string()).optional()

export const certificate: Evolution = {
  v1: { dnsNames, keySize: int, organization: text },
  v2: { dnsNames, privateKey: z.object({ size: int, rotationPolicy: text }).optional() },
  to({ privateKey, ...rest }, kept) {
    kept.set('rotationPolicy', privateKey?.rotationPolicy)
    return { ...rest, keySize: privateKey?.size, organization: kept.get('organization') }
  },
  from({ keySize, organization, ...rest }, kept) {
    kept.set('organization', organization)
    const rotationPolicy = kept.get('rotationPolicy')
    return {
      ...rest,
      privateKey: (keySize ?? rotationPolicy) === undefined ? undefined : { size: keySize, rotationPolicy },
    }
  },
  edits: [
    ['v2', { dnsNames: ['a'], privateKey: { rotationPolicy: 'Always' } }, { dnsNames: ['a'] }],
    ['v1', { keySize: 2048, organization: 'Acme' }, { privateKey: { size: 2048 } }],
    ['v2', { dnsNames: ['b', 'a'] }, { dnsNames: ['b', 'a'] }],
    ['v1', { keySize: null }, { privateKey: { size: null } }],
    ['v1', { keySize: 4096, dnsNames: ['b'] }, { privateKey: { size: 4096 }, dnsNames: ['b'] }],
    ['v2', { privateKey: { rotationPolicy: 'Never' } }, {}],
    ['v2', { privateKey: { rotationPolicy: null } }, {}],
    ['v1', { organization: null }, {}],
  ],
}

const disk = (name: string, size: number, tier?: string): Spec => ({ name, size, ...(tier && { tier }) })
const diskSchema = z.object({ name: z.string(), size: z.int() })

const machine: Evolution = {
  v1: { disks: keyed(diskSchema, 'name').optional(), drainTimeout: text },
  v2: {
    disks: keyed(diskSchema.extend({ tier: text }), 'name').optional(),
    deletion: z.object({ drainSeconds: int }).optional(),
  },
  to({ disks, deletion }, kept) {
    for (const { name, tier } of disks ?? []) kept.set(`tier of ${name}`, tier)
    const seconds = deletion?.drainSeconds
    return {
      disks: disks?.map(({ name, size }: Spec) => ({ name, size })),
      drainTimeout: seconds === undefined ? undefined : `${seconds}s`,
    }
  },
  from: ({ disks, drainTimeout }, kept) => ({
    disks: disks?.map((item: Spec) => ({ ...item, tier: kept.get(`tier of ${item.name}`) })),
    deletion: drainTimeout && { drainSeconds: Number.parseInt(drainTimeout) },
  }),
  edits: [
    ['v2', { disks: [disk('a', 1, 'ssd'), disk('b/é', 2, 'hdd')] }, { disks: [disk('a', 1), disk('b/é', 2)] }],
    ['v1', { drainTimeout: '90s' }, { deletion: { drainSeconds: 90 } }],
    ['v2', { disks: [disk('b/é', 2, 'hdd'), disk('a', 1)] }, { disks: [disk('b/é', 2), disk('a', 1)] }],
    ['v2', { disks: [disk('b/é', 2, 'hdd'), disk('d', 4, 'ssd')] }, { disks: [disk('b/é', 2), disk('d', 4)] }],
    [
      'v1',
      { disks: [disk('c', 3), disk('d', 5), disk('b/é', 2)] },
      { disks: [disk('c', 3), disk('d', 5, 'ssd'), disk('b/é', 2, 'hdd')] },
    ],
    ['v1', { disks: [disk('d', 5), disk('b/é', 2)] }, { disks: [disk('d', 5, 'ssd'), disk('b/é', 2, 'hdd')] }],
    ['v1', { drainTimeout: null }, { deletion: null }],
    ['v2', { deletion: { drainSeconds: 0 } }, { drainTimeout: '0s' }],
  ],
}

export const evolutions: Record<string, Evolution> = { cronJob, autoscaler, certificate, machine }
