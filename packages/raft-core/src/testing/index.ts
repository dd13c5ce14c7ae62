/** Helpers for tests that use consensus. Development only. */
export { FakePool, fakeMembership, serverMember, type ServerMemberFields } from './fake-membership';
export { MemoryDisk, MemoryLogStore } from './memory-stores';
export { MemorySnapshotStore } from './memory-stores';
export { coreOf, type CoreView } from './core-view';
export { autopilotDefaults } from '../leader-duties/autopilot-settings';
export { LeaderDuties } from '../leader-duties/duty';
export { MaintainPeers } from '../leader-duties/maintain-peers';
export { ServerHealthRecord } from '../leader-duties/server-health';
export { ServerVotes } from '../leader-duties/server-votes';
export { LanMembers } from '../server/lan-members';
export { ExpireLockDelays } from '../leader-duties/expire-lock-delays';
export { ExpireSessions } from '../leader-duties/expire-sessions';
export { CORE_BUGS, plantBug, type CoreBug } from './planted-bugs';
export { LevelLogStore } from '../storage/level-log-store';
export { FileSnapshotStore } from '../storage/file-snapshot-store';
export { chunksFromWire, partsToWire } from '../transport/snapshot-wire';
export { ADMISSION_BUGS, plantAdmissionBug, type AdmissionBug } from './admission-bugs';
export { testAdmission, type Admit } from './test-admission';
