import {
  aclModeNamed,
  AUTHORITY_CONFIGURATION,
  DEFAULT_VIRTUAL_NETWORK,
  FEATURE_GATE_SETTING,
  LINKED_ADDRESSES,
  PEER_ADDRESSES,
  TENANCY,
  VIRTUAL_ADDRESS_POOL,
} from '@tribune/model';
import { decodeOutcome, encodeCommand, type Command } from '@tribune/state-store';
import { initialConfiguration } from '@tribune/authority';
import {
  AUTOPILOT_SETTING,
  autopilotDefaults,
  autopilotJson,
  autopilotSettings,
  type AutopilotSettings,
} from '../leader-duties/autopilot-settings';
import { AnnounceLeader } from '../leader-duties/announce-leader';
import { AuditState } from '../leader-duties/audit-state';
import { BindApiGateways } from '../leader-duties/bind-api-gateways';
import { MaintainCertificateAuthority } from '../leader-duties/maintain-certificate-authority';
import { CreateAccessObjects } from '../leader-duties/create-access-objects';
import { CleanUpDeadServers } from '../leader-duties/clean-up-dead-servers';
import { DeleteTenants } from '../leader-duties/delete-tenants';
import { DropStalledRestore } from '../leader-duties/drop-stalled-restore';
import { LeadWithoutGossip } from '../leader-duties/lead-without-gossip';
import { WhileCurrent } from '../leader-duties/while-current';
import { KeepAclMode } from '../leader-duties/keep-acl-mode';
import { KeepClusterId } from '../leader-duties/keep-cluster-id';
import { KeepVirtualNetwork } from '../leader-duties/keep-virtual-network';
import { LeaderDuties, type DutyCollaborators, type DutyProposal } from '../leader-duties/duty';
import { EndOverrides } from '../leader-duties/end-overrides';
import { EndStagedKeys } from '../leader-duties/end-staged-keys';
import { ExpireLeases } from '../leader-duties/expire-leases';
import { ExpireLockDelays } from '../leader-duties/expire-lock-delays';
import { ExpireTokens } from '../leader-duties/expire-tokens';
import { ExpireSessions } from '../leader-duties/expire-sessions';
import { MaintainPeers, type VoteControl } from '../leader-duties/maintain-peers';
import { RaiseLevel } from '../leader-duties/raise-level';
import { ReleaseRuledLocks } from '../leader-duties/release-ruled-locks';
import { ReapTombstones } from '../leader-duties/reap-tombstones';
import { ReconcileMembers } from '../leader-duties/reconcile-members';
import { SeedEntries } from '../leader-duties/seed-entries';
import { SeedSetting } from '../leader-duties/seed-setting';
import { ServerHealthRecord } from '../leader-duties/server-health';
import { ServerVotes } from '../leader-duties/server-votes';
import type { AclModeGate } from './acl-mode/acl-mode-gate';
import { aclModeIn, askingForMode } from './acl-mode/server-modes';
import type { ClusterLevel } from './cluster-level';
import type { Approvals } from './key-rules/approvals';
import type { ServerParts } from './options';
import type { Proposer } from './proposer';

export interface ServerDuties {
  readonly sessions: ExpireSessions;
  readonly leases: ExpireLeases;
  readonly health: ServerHealthRecord;
  readonly votes: ServerVotes;
  /** The entries of a new datacenter. */
  readonly seeds: SeedEntries;
  readonly all: LeaderDuties;
}

/** The duties of this server while it leads. */
export function serverDuties(
  { options, inForce, collaborators, replicated, members, identity, access, metrics, congestedAtMs }: ServerParts,
  node: VoteControl,
  proposer: Proposer,
  level: ClusterLevel,
  approvals: Approvals,
  aclMode: Pick<AclModeGate, 'meet'>,
): ServerDuties {
  const duty: DutyCollaborators = {
    view: replicated.machine.view,
    clock: collaborators.clock,
    logger: collaborators.logger.child('leader'),
    congestedAtMs,
    propose: (command, message) => proposeDuty(proposer, command, message),
  };
  const { nodeName: name, datacenter, taggedAddresses = {} } = options;
  const own = {
    name,
    taggedAddresses,
    get meta() {
      return inForce().nodeMeta ?? {};
    },
  };
  const sessions = new ExpireSessions(duty);
  const leases = new ExpireLeases(duty);
  const configured = options.autopilot ?? autopilotDefaults;
  const settings = (): AutopilotSettings => autopilotSettings(duty.view.tables, configured);
  const health = new ServerHealthRecord(duty.clock, settings, (ms) => metrics.lastContactSeconds.observe(ms / 1000));
  const votes = new ServerVotes(health, settings, duty.view);
  const forceLeave = (name: string): Promise<unknown> => collaborators.membership.forceLeave('lan', name, false);
  const { autopilot, featureGates, certificateAuthority, primaryDatacenter = datacenter } = options;
  const isSecondary = primaryDatacenter !== datacenter;
  const configuration = certificateAuthority && initialConfiguration(certificateAuthority);
  const ownEntries = [
    { ...VIRTUAL_ADDRESS_POOL, value: '0' },
    { ...LINKED_ADDRESSES, value: '{}' },
    { ...PEER_ADDRESSES, value: '{}' },
    ...(configuration ? [{ ...AUTHORITY_CONFIGURATION, value: JSON.stringify(configuration) }] : []),
  ];
  const seeds = new SeedEntries(() => [...ownEntries, ...(isSecondary ? [] : (inForce().seedEntries ?? []))], duty);
  const otherAddresses = (): readonly string[] =>
    node
      .status()
      .peers.filter(({ id }) => id !== options.id)
      .map(({ id, address }) => members.serverById(id, address)?.rpcAddress ?? address);
  const duties = [
    new RaiseLevel(level, duty),
    new KeepClusterId(identity, collaborators.random, duty),
    new KeepAclMode(aclModeIn(options), {
      ...{ ...duty, level },
      otherModes: async () => (await Promise.all(otherAddresses().map(askingForMode(collaborators)))).map(aclModeNamed),
      // It would lose its state by starting again.
      meet: (mode) => options.isTemporary || aclMode.meet(mode),
    }),
    ...(options.enablesTenancy && !isSecondary ? [new SeedEntries(() => [{ ...TENANCY, value: '{}' }], duty)] : []),
    new KeepVirtualNetwork(options.virtualNetwork ?? DEFAULT_VIRTUAL_NETWORK, duty),
    seeds,
    ...(access.isEnabled
      ? [
          new CreateAccessObjects(options.accessControl?.initialManagementToken ?? '', {
            ...{ ...duty, isSecondary },
            random: collaborators.random,
          }),
          new ExpireTokens(duty, isSecondary),
          new ReleaseRuledLocks(approvals, duty),
        ]
      : []),
    ...(autopilot ? [new SeedSetting({ name: AUTOPILOT_SETTING, value: autopilotJson(autopilot) }, duty)] : []),
    ...(featureGates
      ? [new SeedSetting({ name: FEATURE_GATE_SETTING, value: JSON.stringify(featureGates) }, duty)]
      : []),
    // The authority of a secondary datacenter, and the status of gateways and routes, come from the primary one.
    ...(configuration && !isSecondary
      ? [
          new MaintainCertificateAuthority(
            { clusterId: certificateAuthority?.clusterId, configuration },
            { ...duty, random: collaborators.random },
          ),
          new BindApiGateways(duty),
        ]
      : []),
    new WhileCurrent(
      members.copy,
      (current) => [
        new ReconcileMembers({ datacenter, own }, current, duty, metrics),
        new MaintainPeers(node, current, duty, health, votes),
        new CleanUpDeadServers(node, current, settings, { ...duty, forceLeave }),
      ],
      new LeadWithoutGossip(node, members, health, duty),
    ),
    new AuditState(duty, replicated.audit, options.auditMs),
    sessions,
    leases,
    new ExpireLockDelays(duty),
    new EndOverrides(duty),
    new EndStagedKeys(duty),
    new DeleteTenants(duty),
    new DropStalledRestore(replicated.machine, duty),
    new ReapTombstones(duty),
    new AnnounceLeader(name, collaborators.membership),
  ];
  return { sessions, leases, health, votes, seeds, all: new LeaderDuties(duties, duty.logger) };
}

async function proposeDuty(proposer: Proposer, command: Command, message?: string): Promise<DutyProposal> {
  const result = await proposer.proposeOwn(encodeCommand(command), message);
  if (result.kind !== 'applied') return { kind: 'failed', reason: 'reason' in result ? result.reason : result.kind };
  const outcome = decodeOutcome(result.outcome);
  return outcome.kind === 'error' ? { kind: 'failed', reason: outcome.message } : { kind: 'applied' };
}
