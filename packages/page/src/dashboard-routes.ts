export type { DashboardInfo, Difference } from '../../mock-server/src/control/routes/dashboard-routes.ts'
export type { ActiveFault } from '../../mock-server/src/control/faults/faults.ts'
export { isSameMatch } from '../../mock-server/src/control/faults/same-match.ts'
