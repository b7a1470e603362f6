export type { DashboardInfo, Difference } from '../../mock-server/src/control/dashboard-routes.ts'
