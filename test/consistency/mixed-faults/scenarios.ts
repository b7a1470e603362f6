// Mixes of faults that random programs reach only now and then.
import { type Fault, LASTING_MS, NAMES, type PlannedCall, type Program } from './program.ts'

const ALWAYS = { fromMs: 0, untilMs: LASTING_MS, share: 1 }

function programWith(faults: readonly Fault[], calls: readonly PlannedCall[]): Program {
  return { faults, calls, seed: 1 }
}

function times(count: number, call: (index: number) => PlannedCall): PlannedCall[] {
  return Array.from({ length: count }, (_, index) => call(index))
}

const saves = (atMs: number): PlannedCall[] => NAMES.map((name) => ({ verb: 'update', name, atMs }))

export const SCENARIOS = {
  'a stall under throttling': programWith(
    [
      { kind: 'stall', ...ALWAYS, untilMs: 50_000 },
      { kind: 'throttling', retryAfter: 1, fromMs: 900, untilMs: 50_000, share: 0.3 },
    ],
    [
      ...saves(200),
      ...times(60, (index) => ({
        verb: index % 2 ? 'cached get' : 'cached list',
        name: NAMES[(index >> 1) % NAMES.length]!,
        atMs: 1000 + index * 100,
      })),
    ],
  ),
  'two saves while Retry-After doubles': programWith(
    [{ kind: 'throttling', retryAfter: 'doubling', ...ALWAYS, untilMs: 50_000 }],
    [...saves(100), ...saves(200)],
  ),
  'refused connections, and then lasting throttling': programWith(
    [
      { kind: 'refused', ...ALWAYS, untilMs: 2000 },
      { kind: 'throttling', retryAfter: 1, ...ALWAYS, fromMs: 2000 },
    ],
    saves(100),
  ),
  'a silent write': programWith([{ kind: 'hang', ...ALWAYS, untilMs: 500 }], [...saves(100), ...saves(130_000)]),
  'a shared read whose retry hangs': programWith(
    [
      { kind: 'throttling', retryAfter: 8, ...ALWAYS, untilMs: 1000 },
      { kind: 'hang', ...ALWAYS, fromMs: 8000, untilMs: 13_000 },
    ],
    times(23, (index) => ({ verb: 'get', name: 'a', atMs: 100 + index * 300 })),
  ),
  'discovery under throttling and refused connections': programWith(
    [
      { kind: 'throttling', retryAfter: 1, ...ALWAYS, untilMs: 3000 },
      { kind: 'refused', ...ALWAYS, fromMs: 3000, untilMs: 20_000 },
    ],
    times(10, (index) => ({ verb: 'discovery', name: 'a', atMs: index * 1000 })),
  ),
  "saves under a gateway's rate limit, during a stall": programWith(
    [
      { kind: 'rate-limit', ...ALWAYS, untilMs: 10_000 },
      { kind: 'stall', ...ALWAYS, untilMs: 20_000 },
    ],
    [...saves(100), { verb: 'cached list', name: 'a', atMs: 16_000 }],
  ),
  'reads on dead sockets, and then throttling': programWith(
    [
      { kind: 'dead-sockets', count: 4, ...ALWAYS, untilMs: 50_000 },
      { kind: 'throttling', retryAfter: 2, ...ALWAYS, untilMs: 15_000 },
    ],
    times(2, (index) => ({ verb: index ? 'list' : 'get', name: 'a', atMs: index * 1000 })),
  ),
} satisfies Record<string, Program>
