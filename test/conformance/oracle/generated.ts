import { bootstrap, rbacPolicy } from './generators/bootstrap.ts'
import { celRules, celValues, encoded, tableRows, texts, typeWarnings, yamlTexts } from './generators/fixtures.ts'
import { openapi, openapiHashes, openapiIndex } from './generators/openapi.ts'
import { podSecurityFixtures } from './generators/pod-security.ts'
import { quantities } from './generators/quantities.ts'
import { resources } from './generators/resources.ts'
import { schemas } from './generators/schemas.ts'
import { tables } from './generators/tables.ts'
import { throttledResponse } from './generators/throttled.ts'
import { goTypes, internalTypes, protobufMessages, unservedKinds } from './generators/types.ts'
import type { Sources } from './sources.ts'

/** A file that is generated from the real server or from its source code. */
export interface Generated {
  /** The path, relative to the repository's root. */
  readonly file: string
  readonly make: (sources: Sources, known: unknown) => unknown
  /** The authorization mode that the real server needs for this file. By default, every request is allowed. */
  readonly authorization?: 'RBAC'
  readonly format: 'compact' | 'line for each item' | 'indented' | 'formatted'
}

const data = 'packages/mock-server/data'
const fixtures = 'packages/mock-server/test/fixtures'

/** Wraps a generator that reads the file's current contents, to reuse its inputs or to keep its order stable. */
function from<T>(make: (sources: Sources, known: T) => unknown): Generated['make'] {
  return (sources, known) => make(sources, known as T)
}

/** Lists every generated file with its generator. */
export const generated: readonly Generated[] = [
  { file: `${data}/resources.json`, make: resources, format: 'compact' },
  { file: `${data}/schemas.json`, make: schemas, format: 'compact' },
  { file: `${data}/tables.json`, make: tables, format: 'compact' },
  { file: `${data}/bootstrap.json`, make: from(bootstrap), format: 'line for each item' },
  { file: `${data}/rbac-policy.json`, make: from(rbacPolicy), format: 'line for each item', authorization: 'RBAC' },
  { file: `${data}/go-types.json`, make: goTypes, format: 'compact' },
  { file: `${data}/internal-types.json`, make: internalTypes, format: 'compact' },
  { file: `${data}/unserved-kinds.json`, make: unservedKinds, format: 'compact' },
  { file: `${data}/protobuf.json`, make: protobufMessages, format: 'compact' },
  { file: 'packages/core/test/fixtures/recorded-yaml.json', make: from(yamlTexts), format: 'line for each item' },
  {
    file: 'packages/client/test/fixtures/recorded-quantities.json',
    make: from(quantities),
    format: 'line for each item',
  },
  { file: `${fixtures}/recorded-protobuf.json`, make: from(encoded), format: 'indented' },
  { file: `${fixtures}/recorded-rows.json`, make: from(tableRows), format: 'formatted' },
  { file: `${fixtures}/recorded-cel-errors.json`, make: from(celRules), format: 'indented' },
  { file: `${fixtures}/recorded-cel-values.json`, make: from(celValues), format: 'indented' },
  {
    file: `${fixtures}/recorded-expression-warnings.json`,
    make: from(typeWarnings),
    format: 'line for each item',
  },
  {
    file: `${fixtures}/recorded-pod-security.json`,
    make: podSecurityFixtures,
    format: 'line for each item',
  },
  { file: `${data}/openapi-index.json`, make: openapiIndex, format: 'compact' },
  { file: `${data}/openapi.json`, make: openapi, format: 'compact' },
  {
    file: `${fixtures}/recorded-openapi.json`,
    make: from(openapiHashes),
    format: 'indented',
  },
  { file: 'test/conformance/recorded-throttling.json', make: throttledResponse, format: 'indented' },
  // This generator must run last, because it leaves its objects on the server.
  { file: 'test/conformance/recorded-texts.json', make: from(texts), format: 'line for each item' },
]
