export const labels = { app: 'web' }
export const selector = { matchLabels: labels }
export const NEVER_READY = { readinessGates: [{ conditionType: 'example.com/never' }] }
export const ANY_NODE = { tolerations: [{ key: 'dedicated', operator: 'Exists' }] }
export const HELD = { finalizers: ['example.com/hold'] }
export const RELEASE = { metadata: { '$deleteFromPrimitiveList/finalizers': HELD.finalizers } }
/** A container that stays in Terminating, if its pod also has `LONG_GRACE`. */
export const SLOW_STOP = { lifecycle: { preStop: { sleep: { seconds: 3000 } } } }
export const LONG_GRACE = { terminationGracePeriodSeconds: 3600 }

export function podSpec(spec: object = {}, container: object = {}): object {
  return { containers: [{ name: 'main', image: 'v1', ...container }], ...spec }
}

export function template(image: string, spec: object = {}, container: object = {}): { template: object } {
  return { template: { metadata: { labels }, spec: podSpec(spec, { image, ...container }) } }
}

export function workload(replicas: number, spec: object = {}): object {
  return { replicas, selector, ...template('v1'), ...spec }
}

export function job(script: string, spec: object = {}, restartPolicy = 'Never'): object {
  return { ...template('v1', { restartPolicy }, { command: ['sh', '-c', script] }), ...spec }
}

export function claim(spec: object = {}, storage = '1Gi'): object {
  return { accessModes: ['ReadWriteOnce'], resources: { requests: { storage } }, ...spec }
}
