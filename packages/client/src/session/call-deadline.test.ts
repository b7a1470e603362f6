import { expect, it } from 'vitest'
import { realClock } from '../lib/clock.ts'
import { parseRequest } from '../protocol/request-path.ts'
import { type Duration, durationOf, resolveDeadline } from './call-deadline.ts'
import { resolveSettings } from './settings.ts'

it.each<[string, Duration]>([
  ['/api/v1/pods', 'brief'],
  ['/api/v1/namespaces/a/pods/b/status', 'brief'],
  ['/api/v1/pods?watch=1', 'stream'],
  ['/api/v1/namespaces/a/pods/b/log', 'stream'],
  ['/api/v1/namespaces/a/pods/b/proxy/c', 'open-ended'],
  ['/api/v1/users', 'foreign'],
])('a GET of %s is %s', (path, expected) => {
  expect(durationOf(parseRequest('GET', `https://kube.test${path}`)!)).toBe(expected)
})

const OWN = { options: { timeoutMs: 5000 } }
const SET = { timeoutMs: 9000 }

it.each<[string, object, object, Duration, number, string]>([
  ['the default interrupts attempts', {}, {}, 'brief', 120_000, 'attempts'],
  ['the default rises with a long wait', {}, { maxWaitMs: 300_000 }, 'brief', 360_000, 'attempts'],
  ['an endless wait has no deadline', {}, { waitForServerMs: Infinity }, 'brief', Infinity, 'nothing'],
  ['the default spares a stream', {}, {}, 'stream', 120_000, 'nothing'],
  ['the default spares a proxy', {}, {}, 'open-ended', 120_000, 'nothing'],
  ['the default spares a streamed upload', { replayable: false }, {}, 'brief', 120_000, 'nothing'],
  ["the default yields to the transport's timeout", { hasTimeout: true }, {}, 'brief', 120_000, 'nothing'],
  ['a timeout that may exist does not count', { hasTimeout: 'maybe' }, {}, 'brief', 120_000, 'attempts'],
  ["the session's value covers the call", { hasTimeout: true }, SET, 'brief', 9000, 'call'],
  ["the session's value covers the opening of a stream", {}, SET, 'stream', 9000, 'call'],
  ["the session's value spares a buffered stream", { buffers: 'all' }, SET, 'stream', 120_000, 'nothing'],
  ["the session's value spares an application's route", {}, SET, 'foreign', 120_000, 'nothing'],
  ["the session's value spares a nested request", {}, { ...SET, isNested: true }, 'brief', 120_000, 'nothing'],
  [
    "the session's Infinity lifts the deadline",
    { buffers: 'all' },
    { timeoutMs: Infinity },
    'stream',
    Infinity,
    'nothing',
  ],
  ["a request's value covers any URL", OWN, SET, 'foreign', 5000, 'call'],
  ["a request's value covers a buffered stream", { ...OWN, buffers: 'all' }, {}, 'stream', 5000, 'call'],
  ['a client enforces its own', { ...OWN, client: {} }, SET, 'brief', 9000, 'nothing'],
])('%s', (_, exchange, settings, duration, timeoutMs, interrupts) => {
  const deadline = resolveDeadline({ replayable: true, ...exchange }, { ...resolveSettings({}), ...settings }, duration)
  expect(deadline).toMatchObject({ timeoutMs, interrupts })
})

it('runs only the default on real time', () => {
  const clockOf = (options: object) => resolveDeadline({ replayable: true }, resolveSettings(options), 'brief').clock
  expect(clockOf({})).toBe(realClock)
  expect(clockOf(SET)).not.toBe(realClock)
})

it.each<[string, object, object, string]>([
  ['the default covers only the headers of a list that the caller could stream', {}, {}, 'headers'],
  ['the default covers a list that the library buffers', { buffers: 'all' }, {}, 'attempt'],
  ['the default does not make the call buffer a list', { buffers: 'lists' }, {}, 'attempt'],
  ["the session's value makes the call buffer a list", { buffers: 'lists' }, SET, 'body'],
  ["the session's value leaves a list to a library that cannot buffer it", {}, SET, 'attempt'],
  ['kube.fetch buffers a list', { buffers: 'lists', caller: 'raw' }, {}, 'body'],
  [
    'kube.fetch streams a list with unpin',
    { buffers: 'lists', caller: 'raw' },
    { ...SET, fallback: 'unpin' },
    'attempt',
  ],
])('%s', (_, exchange, settings, expected) => {
  const deadline = resolveDeadline({ replayable: true, ...exchange }, { ...resolveSettings({}), ...settings }, 'brief')
  expect(deadline.coversList).toBe(expected)
})
