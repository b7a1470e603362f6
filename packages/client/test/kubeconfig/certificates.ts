import { execFileSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

export interface KeyPair {
  readonly cert: string
  readonly key: string
}

export type Certificates = Readonly<Record<'root' | 'intermediate' | 'server' | 'stranger' | 'alice' | 'bob', KeyPair>>

/** Creates a root CA, an intermediate CA that signs the server's certificate, two clients and an unrelated CA. */
export function createCertificates(directory: string): Certificates {
  writeFileSync(join(directory, 'openssl.cnf'), '[req]\ndistinguished_name = name\n[name]\n')
  const read = (file: string): string => readFileSync(join(directory, file), 'utf8')
  const issue = (name: string, extension: string, issuer?: string): KeyPair => {
    const request = `req -config openssl.cnf -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=${name}`
    const signer = issuer ? ` -CA ${issuer}.crt -CAkey ${issuer}.key` : ''
    const args = `${request} -addext ${extension} -out ${name}.crt -keyout ${name}.key${signer}`
    execFileSync('openssl', args.split(' '), { cwd: directory, stdio: 'pipe' })
    return { cert: read(`${name}.crt`), key: read(`${name}.key`) }
  }
  const authority = 'basicConstraints=critical,CA:true'
  return {
    root: issue('root', authority),
    stranger: issue('stranger', authority),
    intermediate: issue('intermediate', authority, 'root'),
    server: issue('server', 'subjectAltName=IP:127.0.0.1,IP:0.0.0.0,DNS:cluster.test', 'intermediate'),
    alice: issue('alice', 'extendedKeyUsage=clientAuth', 'root'),
    bob: issue('bob', 'extendedKeyUsage=clientAuth', 'root'),
  }
}
