import { createWriteStream } from 'node:fs'
import { messageOf, stringifyJSON, parseYAML } from '@freshread/core/apiserver'
import type { AuditLog } from '../apiserver/filters/audit/audit-log.ts'
import type { AuditPolicy } from '../apiserver/filters/audit/policy.ts'
import type { KubeServerOptions } from '../server/options.ts'
import type { UserInfo } from '../apiserver/resources/strategy.ts'
import { readFlagFile } from './flag-values.ts'

/** The flags about who may do what; they are kube-apiserver's. */
export interface AccessFlags {
  readonly authorizationMode?: 'AlwaysAllow' | 'RBAC'
  readonly tokenAuthFile?: string
  readonly clientCaFile?: string
  readonly anonymousAuth?: boolean
  readonly auditLogPath?: string
  readonly auditPolicyFile?: string
}

/** Name and help of those with files, for the command line. */
export const ACCESS_FLAGS: readonly (readonly [flag: string, help: string])[] = [
  ['--token-auth-file <file>', 'Who has which bearer token: lines of token,user,uid,"group1,group2"'],
  ['--client-ca-file <file>', 'Authorities whose client certificates say who asks (PEM); needs TLS'],
  ['--audit-log-path <file>', 'Where the audit log is written to; - is the standard output'],
  ['--audit-policy-file <file>', 'What the audit log keeps; all requests at level Metadata by default'],
]

type AccessOptions = Pick<KubeServerOptions, 'tokens' | 'anonymousAuth' | 'audit'> & { readonly authorize?: 'rbac' }

/** The options that the flags ask for. */
export async function accessOptions(flags: AccessFlags): Promise<AccessOptions> {
  const { authorizationMode, tokenAuthFile, clientCaFile, anonymousAuth, auditLogPath, auditPolicyFile } = flags
  if (auditPolicyFile !== undefined && auditLogPath === undefined) {
    throw new Error('--audit-policy-file needs --audit-log-path')
  }
  const asksForCredentials = tokenAuthFile !== undefined || clientCaFile !== undefined || anonymousAuth === false
  return {
    ...(authorizationMode === 'RBAC' && { authorize: 'rbac' }),
    ...(asksForCredentials && { tokens: tokenAuthFile === undefined ? {} : await readTokens(tokenAuthFile) }),
    ...(anonymousAuth !== undefined && { anonymousAuth }),
    ...(auditLogPath !== undefined && {
      audit: auditPolicyFile === undefined ? 'Metadata' : await readPolicy(auditPolicyFile),
    }),
  }
}

/** Reads the authorities for client certificates. */
export async function readClientCa({ clientCaFile }: AccessFlags): Promise<string | undefined> {
  return clientCaFile === undefined ? undefined : (await readFlagFile('--client-ca-file', clientCaFile)).toString()
}

/**
 * Writes the events of a log into a file, one in a line, behind what is there.
 *
 * @returns resolves when all is written
 */
export function writeAuditLog(log: AuditLog, path: string): () => Promise<void> {
  const out = path === '-' ? process.stdout : createWriteStream(path, { flags: 'a' })
  out.on('error', (error) => console.error(`freshread: --audit-log-path: ${messageOf(error)}`))
  const forget = log.onEvent((event) => out.write(`${stringifyJSON(event)}\n`))
  return async () => {
    forget()
    if (out !== process.stdout) await new Promise<void>((resolve) => out.end(resolve))
  }
}

async function readPolicy(file: string): Promise<AuditPolicy> {
  const bytes = await readFlagFile('--audit-policy-file', file)
  try {
    return parseYAML(bytes).value as AuditPolicy
  } catch (error) {
    throw new Error(`--audit-policy-file: ${messageOf(error)}`, { cause: error })
  }
}

async function readTokens(file: string): Promise<Record<string, UserInfo>> {
  const text = (await readFlagFile('--token-auth-file', file)).toString()
  const owners = text.split(/\r?\n/).flatMap((line, i) => {
    if (line === '') return []
    const [token, username, uid, groups = ''] = fieldsOf(line)
    if (token === undefined || username === undefined || uid === undefined) {
      throw new Error(`--token-auth-file: line ${i + 1} must be token,user,uid or token,user,uid,"group1,group2"`)
    }
    return [[token, { username, uid, groups: groups.split(',').filter((group) => group !== '') }] as const]
  })
  return Object.fromEntries(owners)
}

/** The fields of a line of CSV; a quote within quotes is doubled. */
function fieldsOf(line: string): string[] {
  return [...line.matchAll(/(?:^|,)(?:"((?:[^"]|"")*)"|([^,]*))/g)].map(
    ([, quoted, plain = '']) => quoted?.replaceAll('""', '"') ?? plain,
  )
}
