import { delay } from '../lib/clock.ts'
import { messageOf } from '../lib/platform.ts'
import { isNotFound } from './kube-error.ts'
import type { CallOptions, KubeSender } from './kube-request.ts'
import type { KubeObject } from '../protocol/kube-types.ts'
import { type Manifest, readManifests } from './manifests.ts'
import { backoff } from '../retry/policy.ts'
import type { ResourceClient } from './resource-client.ts'
import { waitFor } from './wait-for.ts'

/** Options of `KubeClient.apply`. `timeoutMs` is for each request. */
export interface ApplyOptions extends CallOptions {
  /** Who owns the fields that are applied. Default `freshread`. */
  readonly fieldManager?: string
  /** Whether to take over fields that others manage. Default false: that is a conflict. */
  readonly force?: boolean
  /** Where objects go that do not say. Default `default`. */
  readonly namespace?: string
  readonly dryRun?: 'All'
}

/** An object that was not applied, and why. */
export interface ApplyFailure {
  readonly object: KubeObject
  /** Where it stood among the objects given, from 1. */
  readonly position: number
  readonly error: unknown
}

/** Some of the objects were not applied. `errors` are theirs. */
export class ApplyError extends AggregateError {
  override readonly name = 'ApplyError'
  readonly failures: readonly ApplyFailure[]
  /** What was applied all the same, as the server has it. */
  readonly applied: readonly KubeObject[]

  constructor(failures: readonly ApplyFailure[], applied: readonly KubeObject[]) {
    const told = failures.slice(0, 10).map(({ object, position, error }) => {
      const { namespace, name } = object.metadata ?? {}
      return `${position}. ${object.kind} ${namespace ? `${namespace}/` : ''}${name}: ${messageOf(error)}`
    })
    if (failures.length > told.length) told.push(`and ${failures.length - told.length} more`)
    super(
      failures.map(({ error }) => error),
      `${failures.length} of ${failures.length + applied.length} objects were not applied\n${told.join('\n')}`,
    )
    this.failures = failures
    this.applied = applied
  }
}

/** What is needed of a `KubeClient`. */
interface Client extends KubeSender {
  kind(
    apiVersion: string,
    kind: string,
    options: CallOptions & { readonly namespace?: string },
  ): Promise<ResourceClient>
  resource<T extends KubeObject>(apiVersion: string, name: string): ResourceClient<T>
}

/** How long a custom resource may take to be served. */
const SERVED_MS = 60_000

/** See `KubeClient.apply`. */
export async function applyManifests(client: Client, input: unknown, options: ApplyOptions): Promise<KubeObject[]> {
  const manifests = await readManifests(input)
  const { signal } = options
  const applied: KubeObject[] = []
  const failures: ApplyFailure[] = []
  /** `group/kind` of custom resources that have only just been defined. */
  const defined = new Set<string>()

  const attempt = async ({ object, position }: Manifest, work: () => Promise<void>): Promise<void> => {
    signal?.throwIfAborted()
    try {
      await work()
    } catch (error) {
      signal?.throwIfAborted()
      failures.push({ object, position, error })
    }
  }
  const applyOne = async (manifest: Manifest): Promise<void> => {
    const isNew = defined.has(groupKind(manifest.object))
    applied[manifest.position] = await whileMissing(client, isNew ? SERVED_MS : 0, options, () =>
      send(client, manifest, options),
    )
  }

  const isDefinition = ({ object }: Manifest): boolean =>
    object.kind === 'CustomResourceDefinition' && !!object.apiVersion?.startsWith('apiextensions.k8s.io/')
  const isNamespace = ({ object }: Manifest): boolean => object.kind === 'Namespace' && object.apiVersion === 'v1'
  for (const manifest of manifests.filter(isNamespace)) await attempt(manifest, () => applyOne(manifest))
  const definitions = manifests.filter(isDefinition)
  for (const manifest of definitions) await attempt(manifest, () => applyOne(manifest))
  if (!options.dryRun) {
    for (const manifest of definitions.filter(({ position }) => applied[position])) {
      await attempt(manifest, async () => {
        defined.add(await established(client, manifest.object, options))
      })
    }
  }
  for (const manifest of manifests) {
    if (!isNamespace(manifest) && !isDefinition(manifest)) await attempt(manifest, () => applyOne(manifest))
  }

  const done = applied.filter(Boolean)
  if (failures.length) throw new ApplyError(failures, done)
  return done
}

async function send(client: Client, { object, body }: Manifest, options: ApplyOptions): Promise<KubeObject> {
  const { fieldManager = 'freshread', force, namespace = 'default', dryRun, ...call } = options
  const resource = await client.kind(object.apiVersion!, object.kind!, {
    ...call,
    namespace: object.metadata?.namespace ?? namespace,
  })
  return resource.patch(object.metadata!.name!, body, 'apply', {
    ...call,
    fieldManager,
    ...(force && { force }),
    ...(dryRun && { dryRun }),
  })
}

/** Waits until a definition is established, and answers what it defines. */
async function established(client: Client, { apiVersion, metadata }: KubeObject, call: ApplyOptions): Promise<string> {
  interface Definition extends KubeObject {
    spec: { group: string; names: { kind: string } }
    status?: { conditions?: { type: string; status: string }[] }
  }
  const definitions = client.resource<Definition>(apiVersion!, 'customresourcedefinitions')
  const isEstablished = (definition: Definition | undefined): boolean =>
    !!definition?.status?.conditions?.some(({ type, status }) => type === 'Established' && status === 'True')
  const { spec } = (await waitFor(definitions, metadata!.name!, isEstablished, {
    signal: call.signal,
    timeoutMs: SERVED_MS,
  }))!
  return `${spec.group}/${spec.names.kind}`
}

function groupKind({ apiVersion, kind }: KubeObject): string {
  return `${apiVersion!.split('/')[0]}/${kind}`
}

/** Tries again for up to `ms` milliseconds what fails with 404: a new resource is established before it is served. */
async function whileMissing<T>(
  client: Client,
  ms: number,
  { signal }: ApplyOptions,
  work: () => Promise<T>,
): Promise<T> {
  const { clock } = client.session.options
  const until = clock.now() + ms
  for (let tries = 0; ; tries++) {
    try {
      return await work()
    } catch (error) {
      if (!isNotFound(error) || clock.now() >= until) throw error
    }
    await delay(clock, backoff(50, tries), signal)
  }
}
