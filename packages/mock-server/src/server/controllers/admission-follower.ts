import type { Clock } from '@freshread/core'
import {
  ADMISSION_RESOURCES,
  type AdmissionObjects,
  type AdmissionResource,
} from '../../apiserver/resources/admission-objects.ts'
import type { MutableRegistry } from '../../apiserver/resources/mutable-registry.ts'
import { ObjectFollower } from './object-follower.ts'

/** Caches the objects that admission plugins read. */
export class AdmissionFollower extends ObjectFollower<AdmissionResource> implements AdmissionObjects {
  constructor(clock: Clock, registry: MutableRegistry) {
    super(clock, registry, ADMISSION_RESOURCES)
  }
}
