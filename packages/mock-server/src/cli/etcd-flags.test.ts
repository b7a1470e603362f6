import { describe, expect, it } from 'vitest'
import { connectEtcd, type EtcdFlags } from './etcd-flags.ts'

// Nothing listens on port 1.
const etcd = 'http://127.0.0.1:1'

describe('etcd flags', () => {
  it('are unset by default', async () => {
    expect(await connectEtcd({}, {})).toBeUndefined()
  })

  it.each<[EtcdFlags, string]>([
    [{ etcdCafile: 'ca.pem' }, '--etcd-cafile needs --etcd'],
    [{ etcd, etcdCertfile: 'a.pem' }, '--etcd-certfile and --etcd-keyfile must be used together'],
    [{ etcd, etcdUsername: 'root' }, '--etcd-username needs a password: set FRESHREAD_ETCD_PASSWORD'],
    [{ etcd, etcdPassword: 'x' }, '--etcd-password needs --etcd-username'],
    [
      { etcd, etcdCafile: '/nowhere/ca.pem' },
      "--etcd-cafile: ENOENT: no such file or directory, open '/nowhere/ca.pem'",
    ],
    [{ etcd: '127.0.0.1' }, 'invalid etcd endpoint "127.0.0.1"'],
    [{ etcd: ',' }, 'etcd needs at least one endpoint'],
  ])('are rejected if invalid: %o', async (flags, why) => {
    await expect(connectEtcd(flags, {})).rejects.toThrow(why)
  })
})
