import * as version2 from '@kubernetes/client-node'
import * as version1 from 'client-node-1'

export type ClientNode = typeof version2

export const clientNodeVersions: [name: string, ClientNode][] = [
  ['1', version1 as unknown as ClientNode],
  ['2', version2],
]
