import { KVError, type TxnRequest } from './kv.ts'

/** The default for the largest request that etcd accepts, in bytes (etcd: `--max-request-bytes`). */
export const defaultMaxRequestBytes: number = 1.5 * 1024 * 1024

/** The etcd client's maximum message size in bytes (etcd: `client/v3/options.go: defaultMaxCallSendMsgSize`). */
export const maxSendBytes: number = 2 * 1024 * 1024

/** The bytes that etcd adds to a request when it proposes it through Raft. */
const raftOverhead = 14

const encoder = new TextEncoder()

/**
 * If a write is too large, throws the same error as etcd or its Go client. The object is measured as JSON.
 * kube-apiserver stores built-in kinds as protobuf, which is smaller, so it accepts somewhat larger objects.
 * @param maxRequestBytes etcd's limit, or Infinity to check only the client's send limit
 */
export function checkRequestSize(request: TxnRequest, maxRequestBytes: number): void {
  const { key, put, expectedRevision } = request
  // A value of up to `room` bytes certainly fits, so its exact size is not needed. `room` is the limit minus the most
  // that the rest of the request can take: three copies of the key, at three bytes per UTF-16 code unit, and 128 bytes
  // of protobuf framing.
  const room = Math.min(maxRequestBytes, maxSendBytes) - 9 * key.length - 128
  const length = put?.byteLengthAbove(room)
  if (length === undefined) return
  const keyLength = encoder.encode(key).length
  // A create sends the key twice: in the transaction's comparison and in its put. An update sends it a third time, in
  // the read that runs if the comparison fails. The `+ 1` below is the newline that Go's encoder appends to the JSON.
  const keys = expectedRevision === 0 ? 2 * keyLength : 3 * keyLength + 6
  const size = length + 1 + keys + 25
  if (size > maxSendBytes) {
    const text = `trying to send message larger than max (${size} vs. ${maxSendBytes})`
    throw new KVError('too-large', `rpc error: code = ResourceExhausted desc = ${text}`)
  }
  if (size + raftOverhead > maxRequestBytes) throw new KVError('too-large', 'etcdserver: request is too large')
}
