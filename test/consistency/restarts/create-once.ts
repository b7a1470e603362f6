// Loads the manual's recipe for a create that survives a lost response, so that the checks run the page's own text.
import { stripTypeScriptTypes } from 'node:module'
import type { KubeObject, ResourceClient } from '@freshread/client'
import type { AxiosInstance } from 'axios'
import { samplesOf } from '../../../scripts/samples.ts'

async function load<Recipe>(signature: string): Promise<Recipe> {
  const { code } = samplesOf('docs/client/restarts.md').find((sample) => sample.code.includes(signature))!
  const url = `data:text/javascript,${encodeURIComponent(stripTypeScriptTypes(code))}`
  return ((await import(url)) as { createOnce: Recipe }).createOnce
}

type WithAxios = (http: AxiosInstance, path: string, object: KubeObject, options?: object) => Promise<KubeObject>
type WithKubeClient = (resource: ResourceClient, object: KubeObject, options?: object) => Promise<KubeObject>

export const createOnceWithAxios: WithAxios = await load('(http: AxiosInstance, path')
export const createOnceWithKubeClient: WithKubeClient = await load('(resource: ResourceClient')
