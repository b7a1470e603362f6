// The client backs some time limits with a timer from `node:timers`, in case a test stops its fake clock. On a busy
// machine, that timer could fire before the fake one. Load this module before the client, which captures the function.
import timers from 'node:timers'

const SLOWDOWN = 100

Object.assign(timers, {
  setTimeout: (callback: () => void, ms = 0, ...values: []) => setTimeout(callback, ms * SLOWDOWN, ...values),
})
