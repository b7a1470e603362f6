export type { DashboardInfo, Difference } from '../../mock-server/src/control/dashboard-routes.ts'
export type { ActiveFault } from '../../mock-server/src/control/faults.ts'
