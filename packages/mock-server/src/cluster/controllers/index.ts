import type { Component } from '../framework/component.ts'

/** The controllers for workloads, endpoints, volumes and disruption budgets. */
export const workloadControllers: readonly Component[] = []
