import { BASE } from '../sessions/network.ts'
import type { Forgery } from './step.ts'

const FUTURE = '999999999999'

/** Builds a forged session token. It uses a released format, so every later release can parse it. */
export function forge(forgery: Forgery, resource: string): string {
  const pins = {
    'future version': { [BASE]: { [resource]: FUTURE } },
    mark: { [BASE]: { [resource]: '!' } },
    'marked future version': { [BASE]: { [resource]: `${FUTURE}!a.b,c-d` } },
    everything: { '*': { '*': '!' } },
    'other cluster': { 'http://other.test': { [resource]: FUTURE } },
  }[forgery]
  return `v2_${btoa(JSON.stringify(pins))}`
}
