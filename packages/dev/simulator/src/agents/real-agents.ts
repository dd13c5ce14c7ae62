/** What runs the simulator's workloads and checkers against real processes. */
export { RealTimeline } from './real-timeline';
export { tlsFilesOf, tlsSettingsOf } from '@tribune/testkit';
export { check } from './checkers';
export { Clients } from './clients';
export { Deployment, type Agent } from './deployment';
export { exercise } from './exercise';
export type { Outage, Resources } from './history';
export { accessorOf, createNamespace, createTenants, provision, registerLocalService } from './provision';
export { DATA_DIR, NAMESPACE, PORTS, settingsOf, TOKENS } from './settings';
export type { Workload } from './workloads/workload';
export { rollBack } from './backups';
export { inhabit } from './discovery/inhabit';
export { BOUNDS, Disturbances } from './discovery/model';
export type { Host } from './discovery/host';
export { World } from './discovery/world';
export { opensslProblem } from './years/openssl';
