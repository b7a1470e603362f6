import nodeCrypto, { generateKeyPairSync, randomBytes, randomFillSync, randomInt, randomUUID } from 'node:crypto'
import { promisify } from 'node:util'
import { describe, expect, test } from 'vitest'
import { expectWarning } from '../../../../../test/setup/warnings.ts'
import { setup as setupWidget } from '../../../test/explored-operator.ts'
import { explore, type RunContext, type ScheduleOptions } from '../explore.ts'

/** Explores a program that stores a generated value, and returns the first value of each run. */
async function generated(generate: () => string | Promise<string>, schedules: ScheduleOptions = {}) {
  const values = new Set<string>()
  const run = async ({ fetch, call }: RunContext): Promise<void> => {
    const password = await generate()
    if (call === 0) values.add(password)
    const body = JSON.stringify({ metadata: { name: 'db' }, stringData: { password } })
    const headers = { 'content-type': 'application/json' }
    const { status } = await fetch('/api/v1/namespaces/default/secrets', { method: 'POST', headers, body })
    if (status === 503) throw new Error('unavailable')
  }
  await explore({
    run,
    eventually: async (server) => expect(await server.dump('secrets')).toHaveLength(1),
    schedules: { faults: ['unavailable'], limit: 4, ...schedules },
  })
  return [...values]
}

describe('the seed decides the result of', () => {
  test.each<[string, () => string | Promise<string>, RegExp]>([
    ['randomBytes', () => randomBytes(8).toString('hex'), /^[\da-f]{16}$/],
    ['randomBytes with a callback', async () => (await promisify(randomBytes)(8)).toString('hex'), /^[\da-f]{16}$/],
    ['randomInt', () => String(randomInt(1e9, 2e9)), /^1\d{9}$/],
    ['randomInt with a callback', async () => String(await promisify(randomInt)(1e9)), /^\d{1,9}$/],
    ['randomUUID', () => randomUUID(), /^[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/],
    ['randomFillSync', () => randomFillSync(new Uint32Array(4), 1, 2).join(), /^0,[1-9]\d+,[1-9]\d+,0$/],
    ['randomFill', async () => String(await promisify(nodeCrypto.randomFill)(new Uint32Array(1))), /^[1-9]\d+$/],
    ['getRandomValues', () => nodeCrypto.getRandomValues(new Uint32Array(1)).join(), /^[1-9]\d+$/],
  ])('%s', async (_, generate, format) => {
    const values = await generated(generate)
    expect(values).toEqual([expect.stringMatching(format)])
    expect(await generated(generate, { seed: 2 })).not.toEqual(values)
  })
})

test('node:crypto still rejects invalid arguments', async () => {
  await expect(generated(() => String(randomInt(5, 5)))).rejects.toMatchObject({ code: 'ERR_OUT_OF_RANGE' })
})

test('node:crypto is restored afterwards', async () => {
  const functions = () => [randomBytes, nodeCrypto.randomInt, nodeCrypto.scrypt, crypto.subtle.digest]
  const before = functions()
  await generated(() => 'constant')
  expect(functions()).toEqual(before)
})

test.each<[string, () => Promise<unknown>]>([
  ['pbkdf2', () => promisify(nodeCrypto.pbkdf2)('password', 'salt', 20_000, 16, 'sha256')],
  ['crypto.subtle', () => crypto.subtle.digest('SHA-512', new Uint8Array(4_000_000))],
])('virtual time waits for %s', async (_, work) => {
  expect(await generated(() => work().then(() => new Date().toISOString()))).toEqual(['2026-01-01T00:00:00.000Z'])
})

const { randomBytes: unseededBytes } = nodeCrypto

test.each<[string, () => string]>([
  ['a key pair', () => String(generateKeyPairSync('ed25519').publicKey.export({ format: 'jwk' }).x)],
  ['a function that was saved earlier', () => unseededBytes(8).toString('hex')],
])('a random value from %s, which cannot be seeded, causes a warning instead of a failure', async (_, generate) => {
  expectWarning(/the body of request 1, POST \/api\/v1\/namespaces\/default\/secrets, differs between runs/)
  expect((await generated(generate)).length).toBeGreaterThan(4)
})

test("warns instead of failing if the program's behaviour changes only once between runs", async () => {
  expectWarning('one run differed from an earlier one, although its replays agree')
  let calls = 0
  // The two warm-up runs and the fault-free run call it twice each.
  expect(await generated(() => (++calls <= 6 ? 'cold' : 'warm'))).toEqual(['cold', 'warm'])
})

test('the program does not generate the same UUIDs as `setup`', async () => {
  const ids = new Set<string>()
  const draw = () => Array.from({ length: 300 }, () => randomUUID())
  await explore({
    setup: () => draw().forEach((id) => ids.add(id)),
    run: ({ fetch }) => fetch('/version').then(() => expect(draw().filter((id) => ids.has(id))).toEqual([])),
    schedules: { only: '' },
  })
})

test('the objects of another client get the same UIDs in every run', async () => {
  const uids = new Set<string>()
  const run = async ({ fetch }: RunContext): Promise<void> => {
    const response = await fetch('/apis/example.com/v1/namespaces/default/widgets/a')
    if (response.ok) uids.add((await response.json()).metadata.uid)
  }
  await explore({ run, others: { install: setupWidget }, schedules: { faults: ['stale', 'unavailable'], limit: 8 } })
  expect(uids.size).toBe(1)
})
