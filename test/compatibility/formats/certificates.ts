// The custom resource whose conversion annotations are recorded. Recorded objects depend on it, so do not change it.
import type * as Extension from '../../../packages/client/src/extension.ts'
import { objectSchema } from './object-schema.ts'

interface StoredSpec {
  host?: string
  keySize?: number
}

/** The storage version has no fields for `rotationPolicy` and `notes`, so annotations hold their values. */
export interface ServedSpec {
  host?: string
  privateKey?: { size?: number; rotationPolicy?: string }
  notes?: string
}

/** The specs that the recorder writes through v2, by the object's name. */
export const WRITTEN: Readonly<Record<string, ServedSpec>> = {
  plain: { host: 'a.example.com', privateKey: { size: 2048 } },
  annotated: { host: 'b.example.com', privateKey: { size: 4096, rotationPolicy: 'Always' }, notes: 'für René' },
  // This exceeds the 256 KiB of annotations, so it is stored compressed.
  packed: { host: 'c.example.com', privateKey: { rotationPolicy: 'Never' }, notes: 'renewed\n'.repeat(40_000) },
}

/** This name is not valid in an annotation's key, so the key gets a digest. */
const NOTES = 'the notes'

function toStorage({ host, privateKey }: ServedSpec): { spec: StoredSpec } {
  return { spec: withoutUndefined({ host, keySize: privateKey?.size }) }
}

function fromStorage({ host, keySize }: StoredSpec, rotationPolicy?: string, notes?: string): { spec: ServedSpec } {
  const privateKey = withoutUndefined({ size: keySize, rotationPolicy })
  return { spec: withoutUndefined({ host, notes, ...(Object.keys(privateKey).length > 0 && { privateKey }) }) }
}

function withoutUndefined(value: object): object {
  return Object.fromEntries(Object.entries(value).filter(([, each]) => each !== undefined))
}

const FORMS = {
  convert: {
    convert: {
      toStorage({ spec }: { spec: ServedSpec }, kept: Extension.Kept) {
        kept.set('rotationPolicy', spec.privateKey?.rotationPolicy)
        kept.set(NOTES, spec.notes)
        return toStorage(spec)
      },
      fromStorage: ({ spec }: { spec: StoredSpec }, kept: Extension.Kept) =>
        fromStorage(spec, kept.get<string>('rotationPolicy'), kept.get<string>(NOTES)),
    },
  },
  // Up to 0.13.0, functions outside `convert` saved each value that a round trip lost.
  automatic: {
    toStorage: ({ spec }: { spec: ServedSpec }) => toStorage(spec),
    fromStorage: ({ spec }: { spec: StoredSpec }) => fromStorage(spec),
  },
}

export type Form = keyof typeof FORMS

export function defineCertificate({ defineResource }: typeof Extension, form: Form): Extension.DefinedResource {
  const [integer, string] = [{ type: 'integer' }, { type: 'string' }]
  const privateKey = { type: 'object', properties: { size: integer, rotationPolicy: string } }
  return defineResource({
    group: 'example.com',
    kind: 'Certificate',
    plural: 'certificates',
    storage: 'v1',
    versions: {
      v1: { spec: objectSchema<StoredSpec>({ host: string, keySize: integer }, []) },
      v2: {
        spec: objectSchema<ServedSpec>({ host: string, privateKey, notes: string }, []),
        ...(FORMS[form] as object),
      },
    },
  }) as never
}
