/** What runs the simulator's workloads and checkers against real processes. */
export { Timeline } from '../machine/timeline';
export { tlsFilesOf, tlsSettingsOf } from './certificates';
export { check } from './checkers';
export { Clients } from './clients';
export { Deployment, type Agent } from './deployment';
export { exercise } from './exercise';
export type { Outage, Resources } from './history';
export { provision, registerLocalService } from './provision';
export { settingsOf } from './settings';
export type { Workload } from './workloads/workload';
export { rollBack } from './backups';
export { DISCOVERY_SETTINGS, inhabit } from './discovery/inhabit';
export { AnswerChecker, BOUNDS, Disturbances, Fact, InstanceModel, ProbedCheck } from './discovery/model';
export type { Host } from './discovery/host';
export { World } from './discovery/world';
