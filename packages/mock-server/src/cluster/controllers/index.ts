import type { Component } from '../framework/component.ts'
import { cronJobController } from './cron-job/controller.ts'
import { daemonSetController } from './daemon-set/controller.ts'
import { deploymentController } from './deployment/controller.ts'
import { disruptionController } from './disruption.ts'
import { endpointSliceController } from './endpoints/endpoint-slice-controller.ts'
import { endpointsController } from './endpoints/endpoints-controller.ts'
import { endpointSliceMirroringController } from './endpoints/mirroring-controller.ts'
import { orphanedJobPodController, ttlAfterFinishedController } from './job/cleanup.ts'
import { jobController } from './job/controller.ts'
import { replicaSetController, replicationController } from './replica-set.ts'
import { statefulSetController } from './stateful-set/controller.ts'
import { claimBinder } from './volumes/claim-binder.ts'
import { claimProtectionController, ephemeralVolumeController } from './volumes/pod-claims.ts'
import { volumeProvisioner } from './volumes/provisioner.ts'
import { volumeLifecycleController } from './volumes/volume-lifecycle.ts'

/** The controllers for workloads, endpoints, volumes and disruption budgets. */
export const workloadControllers: readonly Component[] = [
  replicaSetController,
  replicationController,
  deploymentController,
  jobController,
  orphanedJobPodController,
  ttlAfterFinishedController,
  statefulSetController,
  daemonSetController,
  cronJobController,
  endpointsController,
  endpointSliceController,
  endpointSliceMirroringController,
  claimBinder,
  volumeProvisioner,
  volumeLifecycleController,
  claimProtectionController,
  ephemeralVolumeController,
  disruptionController,
]
