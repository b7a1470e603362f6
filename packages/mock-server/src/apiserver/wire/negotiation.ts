import { newNotAcceptable, newUnsupportedMediaType } from '@freshread/core/apiserver'
import { parseAccept, parseMediaType } from './media-type.ts'
import { firstValue, type Query } from './query.ts'

/** The supported media types, in the order in which error messages list them. */
export const MEDIA_TYPES: readonly string[] = [
  'application/json',
  'application/yaml',
  'application/vnd.kubernetes.protobuf',
]

/** The media types in which a watch can be streamed. */
export const STREAM_MEDIA_TYPES: readonly string[] = [
  'application/json;stream=watch',
  'application/vnd.kubernetes.protobuf;stream=watch',
]

export type MediaType = 'application/json' | 'application/yaml' | 'application/vnd.kubernetes.protobuf'

/** The conversion target that the Accept parameters `as=…;g=…;v=…` request. */
export interface ConvertTarget {
  readonly kind: string
  readonly group: string
  readonly version: string
}

/** The result of content negotiation. */
export interface Negotiated {
  readonly mediaType: MediaType
  /** Whether JSON is indented. */
  readonly pretty: boolean
  readonly convert: ConvertTarget | undefined
}

/** Whether an endpoint supports a media type and conversion. `convert` is undefined if no conversion is requested. */
export type TransformRestriction = (mediaType: MediaType, convert: ConvertTarget | undefined) => boolean

/**
 * Allows the standard conversions: to a Table (except in protobuf), and to partial object metadata
 * (`pkg/endpoints/handlers/rest.go: AllowsMediaTypeTransform`).
 */
export const allowsTransform: TransformRestriction = (mediaType, convert) => {
  if (!convert) return true
  if (convert.group !== 'meta.k8s.io' || (convert.version !== 'v1' && convert.version !== 'v1beta1')) return false
  if (convert.kind === 'Table') return mediaType !== 'application/vnd.kubernetes.protobuf'
  return convert.kind === 'PartialObjectMetadata' || convert.kind === 'PartialObjectMetadataList'
}

/** Allows every conversion except Table, for create-only kinds such as reviews. */
export const allowsMetadataOnly: TransformRestriction = (mediaType, convert) =>
  convert?.kind !== 'Table' && allowsTransform(mediaType, convert)

/** Rejects every conversion. Errors and other Status responses use this restriction. */
export const noTransform: TransformRestriction = (_mediaType, convert) => convert === undefined

/** The request headers that affect negotiation. */
export interface NegotiationInput {
  readonly accept?: string | undefined
  readonly 'user-agent'?: string | undefined
}

const MEDIA_TYPE_PARTS = MEDIA_TYPES.map((mediaType) => [mediaType as MediaType, ...mediaType.split('/')] as const)

const parseBool = (text: string): boolean => ['1', 't', 'T', 'TRUE', 'true', 'True'].includes(text)

/**
 * Whether to indent the response (`negotiation.isPrettyPrint`). The `pretty` query parameter takes precedence. Without
 * that parameter, the response is indented for curl, Wget and browsers.
 */
export function isPrettyPrint(query: Query, userAgent: string | undefined): boolean {
  const pretty = firstValue(query, 'pretty') ?? ''
  if (pretty !== '') return parseBool(pretty)
  return userAgent !== undefined && /^(?:curl|Wget|Mozilla\/5\.0)/.test(userAgent)
}

interface Options {
  readonly allows: TransformRestriction
  /** The media types that can be encoded. Protobuf is chosen only if it is listed. */
  readonly codecs: ReadonlySet<string>
}

/** Chooses the response format (`negotiation.NegotiateMediaTypeOptions`). Throws a 406 if no accepted format is available. */
export function negotiateOutput(input: NegotiationInput, query: Query, options: Partial<Options> = {}): Negotiated {
  const { allows = allowsTransform, codecs = defaultCodecs } = options
  const header = input.accept ?? ''
  const human = isPrettyPrint(query, input['user-agent'])
  if (header === '') return { mediaType: 'application/json', pretty: human, convert: undefined }
  for (const clause of parseAccept(header)) {
    for (const [mediaType, type, subType] of MEDIA_TYPE_PARTS) {
      const matches =
        (clause.type === type && (clause.subType === subType || clause.subType === '*')) ||
        (clause.type === '*' && clause.subType === '*')
      if (!matches || !codecs.has(mediaType)) continue
      const accepted = acceptParams(clause.params, mediaType, allows)
      if (accepted) return { ...accepted, pretty: accepted.pretty || human }
    }
  }
  throw newNotAcceptable(MEDIA_TYPES)
}

/** Throws a 406 for YAML, which watches do not support (`NegotiateOutputMediaTypeStream`). */
export function assertStreams(format: Pick<Negotiated, 'mediaType'>): void {
  if (format.mediaType === 'application/yaml') throw newNotAcceptable(STREAM_MEDIA_TYPES)
}

const defaultCodecs: ReadonlySet<string> = new Set(['application/json', 'application/yaml'])

/** All media types, including protobuf. Only built-in kinds and Statuses can be encoded as protobuf. */
export const allCodecs: ReadonlySet<string> = new Set(MEDIA_TYPES)

function acceptParams(
  params: Readonly<Record<string, string>>,
  mediaType: MediaType,
  allows: TransformRestriction,
): Negotiated | undefined {
  const { as, g, v, stream, sv, pretty } = params
  if (stream !== undefined && stream !== '' && (stream !== 'watch' || mediaType === 'application/yaml'))
    return undefined
  // If the `sv` (server version) parameter is set, it must be `v1`, the version of the meta types. For a response that
  // allows no conversion, such as a Status, every `sv` value is rejected.
  if (sv !== undefined && sv !== '' && (sv !== 'v1' || allows === noTransform)) return undefined
  const convert =
    as === undefined && g === undefined && v === undefined
      ? undefined
      : { kind: as ?? '', group: g ?? '', version: v ?? '' }
  if (!allows(mediaType, convert)) return undefined
  return { mediaType, pretty: pretty === '1', convert }
}

/**
 * Chooses the decoder for a Content-Type (`negotiation.NegotiateInputSerializer`). A missing header means JSON. Throws
 * a 415 for an unsupported type.
 */
export function negotiateInput(
  contentType: string | undefined,
  codecs: ReadonlySet<string> = defaultCodecs,
): MediaType {
  if (contentType === undefined || contentType === '') return 'application/json'
  const mediaType = parseMediaType(contentType)
  if (mediaType !== undefined && MEDIA_TYPES.includes(mediaType) && codecs.has(mediaType)) return mediaType as MediaType
  throw newUnsupportedMediaType(MEDIA_TYPES)
}
