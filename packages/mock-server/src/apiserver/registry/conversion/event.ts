import type { KubeObject } from '@freshread/core'

/** Maps events.k8s.io/v1 field names to core/v1 names (`pkg/apis/core/v1` and `pkg/apis/events/v1: conversion.go`). */
const FIELDS: Readonly<Record<string, string>> = {
  regarding: 'involvedObject',
  note: 'message',
  deprecatedSource: 'source',
  deprecatedFirstTimestamp: 'firstTimestamp',
  deprecatedLastTimestamp: 'lastTimestamp',
  deprecatedCount: 'count',
  reportingController: 'reportingComponent',
}
const NAMES: Readonly<Record<string, string>> = Object.fromEntries(Object.entries(FIELDS).map(([a, b]) => [b, a]))

/** Converts an events.k8s.io/v1 Event to core/v1, the storage version. */
export function eventToStorage(object: KubeObject): KubeObject {
  return rename(object, FIELDS, 'v1')
}

/** Converts a stored core/v1 Event to events.k8s.io/v1. */
export function eventFromStorage(object: KubeObject): KubeObject {
  const event = rename(object, NAMES, 'events.k8s.io/v1')
  // core/v1 always serializes these fields, but events.k8s.io/v1 omits them when they are empty.
  for (const name of ['reportingController', 'reportingInstance']) if (event[name] === '') delete event[name]
  return event
}

function rename(object: KubeObject, names: Readonly<Record<string, string>>, apiVersion: string): KubeObject {
  const out: KubeObject = { metadata: object.metadata }
  for (const [field, value] of Object.entries(object)) out[names[field] ?? field] = value
  out.apiVersion = apiVersion
  return out
}
