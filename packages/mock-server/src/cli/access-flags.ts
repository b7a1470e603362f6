import { createWriteStream } from 'node:fs'
import { decodeLossyText, messageOf, stringifyJSON, parseYAML } from '@freshread/core/apiserver'
import type { AuditLog } from '../apiserver/audit/audit-log.ts'
import type { AuditPolicy } from '../apiserver/audit/policy.ts'
import { EXPECTED_SIGNING_KEY, parseSigningKey } from '../apiserver/authentication/signed-tokens.ts'
import type { KubeServerOptions } from '../server/options.ts'
import type { UserInfo } from '../lib/auth/users.ts'
import { escapeControls, printError, printWarning } from '../lib/terminal.ts'
import { csvFields, readFlagFile, readFlagText } from './flag-values.ts'

/** The flags for authentication, authorization and auditing. Most have the same names as kube-apiserver's flags. */
export interface AccessFlags {
  readonly preset?: 'kind'
  readonly tls?: boolean
  readonly authorizationMode?: 'AlwaysAllow' | 'RBAC'
  readonly tokenAuthFile?: string
  readonly clientCaFile?: string
  readonly clientCertificate?: boolean
  readonly serviceAccountSigningKeyFile?: string
  readonly anonymousAuth?: boolean
  readonly auditLogPath?: string
  readonly auditPolicyFile?: string
}

/** The name and help text of each flag. */
export const ACCESS_FLAGS: readonly (readonly [flag: string, help: string])[] = [
  ['--token-auth-file <file>', 'CSV file of bearer tokens: token,user,uid,"group1,group2"'],
  ['--client-ca-file <file>', 'CA bundle for verifying client certificates (PEM); requires TLS'],
  ['--client-certificate', 'Put an admin client certificate in the kubeconfig instead of a token; requires TLS'],
  [
    '--service-account-signing-key-file <file>',
    'Private key (PEM) that keeps service account tokens valid across processes',
  ],
  ['--audit-log-path <file>', 'Append the audit log to this file; - for stdout'],
  ['--audit-policy-file <file>', 'Audit policy (default: log all requests at level Metadata)'],
]

type AccessOptions = Pick<
  KubeServerOptions,
  'tokens' | 'anonymousAuth' | 'audit' | 'authorize' | 'serviceAccountSigningKey'
>

/** Converts the flags to server options. */
export async function accessOptions(flags: AccessFlags): Promise<AccessOptions> {
  const { authorizationMode, tokenAuthFile, clientCaFile, auditLogPath, auditPolicyFile } = flags
  if (auditPolicyFile !== undefined && auditLogPath === undefined) {
    throw new Error('--audit-policy-file needs --audit-log-path')
  }
  const keyFile = flags.serviceAccountSigningKeyFile
  // The preset defaults to RBAC, so `AlwaysAllow` needs an explicit `authorize` function that allows everything. That
  // function must not let anonymous users in. Without TLS, though, the preset's clients cannot send credentials.
  const overridesRbac = authorizationMode === 'AlwaysAllow' && flags.preset !== undefined
  const { anonymousAuth = overridesRbac && flags.tls !== false ? false : undefined } = flags
  const checksCredentials = tokenAuthFile !== undefined || clientCaFile !== undefined || anonymousAuth === false
  return {
    ...(authorizationMode === 'RBAC' && { authorize: 'rbac' }),
    ...(overridesRbac && { authorize: () => true }),
    ...(checksCredentials && { tokens: tokenAuthFile === undefined ? {} : await readTokens(tokenAuthFile) }),
    ...(keyFile !== undefined && { serviceAccountSigningKey: await readSigningKey(keyFile) }),
    ...(anonymousAuth !== undefined && { anonymousAuth }),
    ...(auditLogPath !== undefined && {
      audit: auditPolicyFile === undefined ? 'Metadata' : await readPolicy(auditPolicyFile),
    }),
  }
}

/** Reads the CA bundle for verifying client certificates. */
export async function readClientCa({ clientCaFile }: AccessFlags): Promise<string | undefined> {
  return clientCaFile === undefined ? undefined : decodeLossyText(await readFlagFile('--client-ca-file', clientCaFile))
}

/**
 * Appends audit events to a file, one per line.
 *
 * @returns a function that stops logging and resolves when the file is flushed
 */
export function writeAuditLog(log: AuditLog, path: string): () => Promise<void> {
  const out = path === '-' ? process.stdout : createWriteStream(path, { flags: 'a' })
  out.on('error', (error) => printError(`freshread: --audit-log-path: ${messageOf(error)}`))
  const unsubscribe = log.onEvent((event) => out.write(`${escapeControls(stringifyJSON(event))}\n`))
  return async () => {
    unsubscribe()
    if (out !== process.stdout) await new Promise<void>((resolve) => out.end(resolve))
  }
}

async function readSigningKey(file: string): Promise<string> {
  const flag = '--service-account-signing-key-file'
  const pem = decodeLossyText(await readFlagFile(flag, file))
  if (parseSigningKey(pem)) return pem
  throw new Error(`${flag}: ${file} must contain ${EXPECTED_SIGNING_KEY}; create one with "openssl genrsa -out sa.key"`)
}

async function readPolicy(file: string): Promise<AuditPolicy> {
  const bytes = await readFlagFile('--audit-policy-file', file)
  try {
    const { value } = parseYAML(bytes)
    if (value === null) throw new Error(`${file} is empty; expected an audit.k8s.io/v1 Policy`)
    return value as AuditPolicy
  } catch (error) {
    throw new Error(`--audit-policy-file: ${messageOf(error)}`, { cause: error })
  }
}

async function readTokens(file: string): Promise<Record<string, UserInfo>> {
  const text = await readFlagText('--token-auth-file', file)
  const owners = new Map<string, UserInfo>()
  for (const [i, line] of text.split(/\r\n?|\n/).entries()) {
    if (/^[\s,]*$/.test(line)) continue
    const [token, username, uid, groups = ''] = csvFields(line)
    if (token === undefined || username === undefined || uid === undefined) {
      throw new Error(`--token-auth-file: line ${i + 1} must be token,user,uid or token,user,uid,"group1,group2"`)
    }
    const user = { username, uid, groups: groups.split(',').filter((group) => group !== '') }
    const problem = owners.has(token) ? 'repeats a token, and replaces the earlier line' : tokenProblem(token, user)
    if (problem !== undefined) warn(`line ${i + 1} ${problem}`)
    if (token !== '') owners.set(token, user)
  }
  if (owners.size === 0) warn(`${file} has no tokens`)
  return Object.fromEntries(owners)
}

/**
 * Describes a likely mistake in one line of a token file, or returns `undefined`. kube-apiserver accepts such lines, so
 * the caller only prints a warning.
 */
function tokenProblem(token: string, { username, groups }: UserInfo): string | undefined {
  if (token === '') return 'has no token and is ignored'
  if (username === '') return 'has no user name'
  const isPadded = [token, username, ...groups].some((value) => value !== value.trim())
  return isPadded ? 'has spaces around a value, which count as part of it' : undefined
}

function warn(problem: string): void {
  printWarning(`freshread: warning: --token-auth-file: ${problem}`)
}
