// Loads the manual's recipe for a create that survives a lost response, so that the checks run the page's own text.
import { stripTypeScriptTypes } from 'node:module'
import type { KubeObject, ResourceClient } from '@freshread/client'
import { samplesOf } from '../../../scripts/docs/samples.ts'

type CreateOnce = (resource: ResourceClient, object: KubeObject, options?: object) => Promise<KubeObject>

const { code } = samplesOf('docs/client/writes.md').find((sample) => sample.code.includes('function createOnce'))!
// A data URL cannot resolve a package's name.
const script = stripTypeScriptTypes(code).replace('@freshread/client', import.meta.resolve('@freshread/client'))
const url = `data:text/javascript,${encodeURIComponent(script)}`

export const createOnce: CreateOnce = ((await import(url)) as { createOnce: CreateOnce }).createOnce
