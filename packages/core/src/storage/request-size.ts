import { KVError, type TxnRequest } from './kv.ts'

/** The default for the largest request that etcd accepts, in bytes (etcd: `--max-request-bytes`). */
export const defaultMaxRequestBytes: number = 1.5 * 1024 * 1024

/** The etcd client's maximum message size in bytes (etcd: `client/v3/options.go: defaultMaxCallSendMsgSize`). */
export const maxSendBytes: number = 2 * 1024 * 1024

/** The bytes that etcd adds to a request when it proposes it through Raft. */
const raftOverhead = 14

const encoder = new TextEncoder()

/**
 * Throws the error that etcd or its client returns for a write that is too large. The size is that of the JSON, whereas
 * kube-apiserver stores built-in kinds as protobuf, which is somewhat smaller.
 * @param maxRequestBytes etcd's limit, or Infinity to check only the client's send limit
 */
export function checkRequestSize(request: TxnRequest, maxRequestBytes: number): void {
  const { key, put, expectedRevision } = request
  // A value of up to `room` bytes certainly fits, so it need not be measured. The margin allows for three copies of the
  // key, at up to three bytes per UTF-16 code unit, and 128 bytes of protobuf framing.
  const room = Math.min(maxRequestBytes, maxSendBytes) - 9 * key.length - 128
  const length = put?.byteLengthAbove(room)
  if (length === undefined) return
  const keyLength = encoder.encode(key).length
  // The transaction contains the key in its comparison and its put, and for an update also in its fallback read. The
  // `+ 1` is the newline that Go's encoder appends to the JSON.
  const keys = expectedRevision === 0 ? 2 * keyLength : 3 * keyLength + 6
  const size = length + 1 + keys + 25
  if (size > maxSendBytes) {
    const text = `trying to send message larger than max (${size} vs. ${maxSendBytes})`
    throw new KVError('too-large', `rpc error: code = ResourceExhausted desc = ${text}`)
  }
  if (size + raftOverhead > maxRequestBytes) throw new KVError('too-large', 'etcdserver: request is too large')
}
