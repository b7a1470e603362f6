// Writes client-node's models with KubeClient, and compares the request bodies with those of client-node itself.
/* oxlint-disable typescript/no-explicit-any -- client-node's models do not have the types of the API's objects */
import { describe, expect, it } from 'vitest'
import type { KubeClient } from '../../api/kube-client.ts'
import { type ClientNode, clientNodeVersions } from '../../../test/support/client-node-versions.ts'
import { moveStringData } from '../../api/values/string-data.ts'
import { stubClient } from '../../../test/support/stubs/stub-client.ts'

/** Keys that a user may choose, and that client-node renames elsewhere. */
const OWN_KEYS = { _from: 'a', _default: 'b', _int: 'c', _enum: 'd', ref: 'e', schema: 'f', x_kubernetes_map_type: 'g' }

/** An instance of a model in which every field is set. A recursive model is nested twice. */
function fill(k8s: any, type: string, ancestors: string[] = []): any {
  const item = /^Array<(.*)>$/.exec(type)?.[1]
  if (item) return [fill(k8s, item, ancestors)].filter((value) => value !== undefined)
  const member = /^\{ \[key: string]: (.*); }$/.exec(type)?.[1]
  if (member) return { _default: fill(k8s, member, ancestors), ref: fill(k8s, member, ancestors) }
  if (type === 'Date') return new Date(1500)
  if (type === 'V1MicroTime') return new k8s.V1MicroTime(1500)
  if (type === 'any') return OWN_KEYS
  if (!k8s[type]?.getAttributeTypeMap) return { number: 1, boolean: true }[type] ?? 'a'
  if (ancestors.filter((each) => each === type).length === 2) return undefined
  const model = new k8s[type]()
  for (const field of k8s[type].getAttributeTypeMap()) model[field.name] = fill(k8s, field.type, [...ancestors, type])
  return model
}

/** Calls each `create…` method of client-node's typed APIs with a full model, and returns what it would send. */
async function createRequests(k8s: ClientNode) {
  const requests: { model: string; object: any; path: string; json: any }[] = []
  for (const [apiName, Api] of Object.entries<any>(k8s).filter(([name]) => /^[A-Z]\w+V\d\w*Api$/.test(name))) {
    const [, group, version] = /^(\w+?)(V\d\w*)Api$/.exec(apiName)!
    for (const method of Object.getOwnPropertyNames(Api.prototype)) {
      const kind = /^create(?:Namespaced)?(\w+)(?<!WithHttpInfo)$/.exec(method)?.[1]
      const model = [`${group}${version}${kind}`, `${version}${kind}`].find((name) => name in k8s)
      if (!model) continue
      const object = fill(k8s, model)
      const capture = (request: any) => {
        requests.push({ model, object, path: new URL(request.getUrl()).pathname, json: JSON.parse(request.getBody()) })
        throw new Error('captured')
      }
      const baseServer = new k8s.ServerConfiguration('http://kube.test', {})
      const api = new Api(k8s.createConfiguration({ baseServer, httpApi: { send: capture } }))
      await expect(api[method]({ namespace: 'a', body: object })).rejects.toThrow('captured')
    }
  }
  return requests
}

function resourceAt(kube: KubeClient, path: string) {
  const [, apiVersion, namespace, plural] = /^\/apis?\/(.+?)(?:\/namespaces\/(a))?\/(\w+)$/.exec(path)!
  return kube.resource(apiVersion!, plural!, namespace ? { namespace } : {})
}

describe.each(clientNodeVersions)('client-node %s', async (_, k8s) => {
  const expected = await createRequests(k8s)

  it('has models with each kind of difference', () => {
    const models = ['V1NetworkPolicy', 'V1CustomResourceDefinition', 'V1beta1ResourceSlice', 'EventsV1Event', 'V1Pod']
    expect(expected.map(({ model }) => model)).toEqual(expect.arrayContaining(models))
  })

  it.each(expected)('every write of a $model sends what client-node sends', async ({ object, path, json }) => {
    const { kube, requests, warnings } = stubClient(() => Response.json({}))
    const resource = resourceAt(kube, path)
    const before = JSON.stringify(object)
    const writes = {
      create: () => resource.create(object),
      update: () => resource.update(object),
      apply: () => resource.apply(object, { fieldManager: 'test' }),
      merge: () => resource.patch('a', object, 'merge'),
      strategic: () => resource.patch('a', object, 'strategic'),
      'status.update': () => resource.status.update(object),
      ...('status' in object && { 'status.patch': () => resource.status.patch('a', object) }),
      request: () => kube.request({ method: 'POST', path, body: object }),
    }
    for (const [name, write] of Object.entries(writes)) {
      await write()
      const sent = name === 'apply' && path.includes('/secrets') ? moveStringData(json) : json
      expect({ [name]: await requests.pop()!.json() }).toEqual({ [name]: sent })
    }
    await resource.patch('a', [{ op: 'replace', path: '', value: object }], 'json')
    expect(await requests.pop()!.json()).toEqual([{ op: 'replace', path: '', value: json }])
    expect(JSON.stringify(object)).toBe(before)
    expect(warnings).toEqual([])
  })
})
