import type { Component } from '../framework/component.ts'
import { deploymentController } from './deployment/controller.ts'
import { orphanedJobPodController, ttlAfterFinishedController } from './job/cleanup.ts'
import { jobController } from './job/controller.ts'
import { replicaSetController, replicationController } from './replica-set.ts'

/** The controllers for workloads, endpoints, volumes and disruption budgets. */
export const workloadControllers: readonly Component[] = [
  replicaSetController,
  replicationController,
  deploymentController,
  jobController,
  orphanedJobPodController,
  ttlAfterFinishedController,
]
