// `extension/` extends the Kubernetes API with custom resources and webhooks. Of the client, it imports only the
// public API, `registries/` and `lib/`.
//
// - `resource/` has `defineResource`, in this file, which is the place to start. It validates its options
//   (`options.ts`), builds the CRD (`crd.ts`), and sets up the conversion between versions (`conversion.ts`).
//   `resource/schema/` turns a library's schema into the structural schema that a CRD needs. `resource/compat/` has the
//   automatic conversions of 0.2.0.
// - `webhooks/` has fetch-style handlers for admission (`admission.ts`) and conversion (`conversion.ts`). Both use
//   `review.ts` to read the API server's request and to respond. They open no port: `runOperator` serves them.
// - `manifests/` has `operatorManifests`, which returns the objects that install an operator.
// - `migration/` has `migrateStorage`, which rewrites stored objects in the storage version.
import { type KubeSender, ResourceClient } from '../../index.ts'
import { ofType, oneOf, validateOptions, withMethods } from '../../lib/validate.ts'
import { withNamespaceSource } from '../../registries/namespace-source.ts'
import { declareUse } from '../../registries/resource-uses.ts'
import { conversionFor } from './conversion.ts'
import { buildCrd } from './crd.ts'
import { validateResource } from './options.ts'
import type { DefinedResource, ResourceNames, ResourceOptions, VersionsOption } from './resource-types.ts'

/**
 * Defines a custom resource from schemas that implement [Standard JSON Schema](https://standardschema.dev/json-schema),
 * such as those of zod 4. The result has the CRD, a typed client and the conversion webhook.
 *
 * {@link ResourceNames} has the options for names and scope. Each entry of `versions` takes {@link VersionOptions}.
 *
 * Refinements do not appear in the CRD. Serve `admissionWebhook({ for: resource })` to enforce them.
 *
 * **Schemas that a CRD cannot express**
 *
 * These cause a `TypeError`:
 *
 * - recursive types, and types that JSON lacks, such as `z.date()` and `z.bigint()`
 * - transforms, including coercion, `.trim()` and `.catch()`
 * - defaults that are null, invalid, random or the current time
 * - unions of different types, other than int-or-string, and defaults in only one alternative
 * - tuples of different types, and restricted map keys
 * - regular expressions with lookarounds or backreferences, which the server's RE2 lacks
 * - a fractional `multipleOf`, and formats that the server does not check
 * - metadata keys that a CRD does not have
 *
 * For libraries other than zod and valibot, `defineResource` sees only the JSON Schema. It cannot refuse what their
 * converters leave out: ArkType, for example, describes a `Date` as any value. The server also drops the undeclared
 * keys that ArkType keeps, so write `Record<string, unknown>` instead of `'object'`.
 *
 * **Where the server and the schema library differ**
 *
 * A seeded property test checks that both accept the same objects and produce the same defaults. These are the
 * exceptions, besides refinements and built-in types:
 *
 * | Case | The server |
 * |---|---|
 * | `null` in a field that is not nullable | Removes it, or applies the default |
 * | An unknown field in a strict object | Removes it with a warning, unless the request has `fieldValidation: 'Strict'` |
 * | A field of another alternative in a union | Checks and keeps it. Use strict objects to reject it |
 * | URLs, hostnames, IPv6 addresses, and all of valibot's formats | Uses Go's parsers. For example, `/path` is a URL |
 * | `\s` and `.` in a regular expression | Matches only ASCII spaces with `\s`, and any whole character but `\n` with `.` |
 * | String lengths | Counts characters, where valibot counts UTF-16 units |
 * | `multipleOf` | Divides whole numbers exactly, where zod allows a rounding error |
 * | An enum of whole and fractional numbers | Accepts 1.5 if the enum has 1 |
 *
 * **Conversions**
 *
 * If a result has a value of the wrong type, or a new field that its version lacks, `toStorage` fails the write, and
 * `fromStorage` logs an error. An unknown field that is copied unchanged, as by `...rest`, is dropped with a logged error.
 * It fails the write only if the conversion also loses a required field.
 *
 * If a conversion combines several fields into one, a server-side apply may be unable to remove just one of them. Set that
 * field explicitly instead.
 *
 * @throws TypeError for an invalid option, or for a schema that a CRD cannot express. The message has its path
 * @example
 * ```ts
 * const Website = defineResource({
 *   group: 'example.com',
 *   kind: 'Website',
 *   plural: 'websites',
 *   versions: { v1: { spec: z.object({ image: z.string(), replicas: z.int().default(1) }) } },
 * })
 * await kube.apply(Website.crd, { fieldManager: 'website-installer' })
 * await Website.client(kube, { namespace: 'default' }).create({ metadata: { name: 'blog' }, spec: { image: 'nginx' } })
 * ```
 */
export function defineResource<Versions, Storage extends keyof Versions = keyof Versions>(
  options: ResourceNames & {
    /** The version in which the server stores objects. Required if there are several versions. */
    readonly storage?: Storage
    /** The versions by name, such as `v1` or `v2beta1`. */
    readonly versions: VersionsOption<Versions, Storage>
  },
): DefinedResource<Versions, Storage>
export function defineResource(options: object): object {
  const resource = validateResource(options as ResourceOptions)
  const { group, kind, plural, scope, storage, versions } = resource
  const crd = buildCrd(resource)
  const { conversion, webhook } = conversionFor(resource, crd) ?? {}
  if (conversion) crd.spec.conversion = conversion
  if (webhook) declareUse(webhook, resource)

  function client(kube: KubeSender, given?: { namespace?: string; version?: string }): ResourceClient {
    const owner = `${kind}.client`
    if (!withMethods('request').test(kube)) throw new TypeError(`${owner}: the first argument must be a KubeClient`)
    const rules = { namespace: ofType('string'), version: oneOf(...Object.keys(versions)) }
    const { namespace, version = storage } = validateOptions(owner, given, rules)
    if (versions[version]!.served === false) {
      throw new TypeError(`${owner}: version ${version} is not served; set the option "version" to a served one`)
    }
    declareUse(kube, resource)
    const namespaced = scope === 'Namespaced'
    const scoped = namespaced ? (namespace ?? '') : ''
    const objects = new ResourceClient(kube, `${group}/${version}`, plural, scoped, kind, namespaced)
    return namespace === undefined ? withNamespaceSource(objects, 'omitted') : objects
  }

  return { group, kind, plural, scope, storage, versions, crd, conversionWebhook: webhook, client }
}
