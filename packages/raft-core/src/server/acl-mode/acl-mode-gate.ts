import { serverSecret } from '@tribune/acl';
import { aclModeNamed, isWeakerMode, StrongerAclMode, WeakerServer, type AclMode } from '@tribune/model';
import type { View } from '@tribune/state-store';
import type { Configuration, ServerId } from '../../core/message';
import type { GatedCore, GatedMessage, PeerGate, SenderFacts } from '../../node/peer-gate';
import { isFromLeader } from '../identity/message-gate';
import type { LanMembers } from '../lan-members';
import { storedAclMode, type AskForMode } from './server-modes';

export interface AclModeGateCollaborators {
  readonly view: Pick<View, 'tables'>;
  readonly members: Pick<LanMembers, 'servers' | 'serverById'>;
  readonly ask: AskForMode;
  /** Returns whether the entries of the log that could not be replayed show that the cluster has had ACLs. */
  readonly logHasAcls: () => Promise<boolean>;
  /** Gets a `StrongerAclMode` if the server must start again, and a `WeakerServer` if it must not join. */
  readonly stop: (reason: Error) => void;
}

/**
 * Keeps the log from a server that would serve it with a weaker ACL mode than the cluster's. Once rows have arrived it is too late,
 * because requests that were admitted before can be waiting for them.
 *
 * A leader names the stored mode in each message. Until the cluster stores one, the server asks the others for theirs, and refuses to
 * join if all that answer are stronger. If those need a leader to name their default policy, it helps to elect one, but serves nothing.
 */
export class AclModeGate implements PeerGate {
  /** An error is the reason why the server stops. */
  private state: 'unconfirmed' | 'asking' | 'confirmed' | Error;
  private comparison = Promise.resolve();
  private hadAcls = false;
  /** The servers that have answered last have ACLs, and cannot name their default policy without a leader. */
  private othersNeedLeader = false;

  constructor(
    private readonly own: { readonly id: ServerId; readonly mode: AclMode },
    private readonly collaborators: AclModeGateCollaborators,
  ) {
    this.state = own.mode === 'deny' ? 'confirmed' : 'unconfirmed';
  }

  admits(message: GatedMessage, sender: SenderFacts, { term, configuration }: GatedCore): boolean {
    const aclMode = aclModeNamed(sender.aclMode);
    const isLeading = isFromLeader(message) && message.term >= term;
    // A follower that replays the log names the modes of the past.
    if (isLeading && aclMode) this.meet(aclMode);
    else if (!aclMode || this.withholdsState) void this.compareWith(configuration.voters, message.from);
    if (this.hasStopped) return false;
    if (this.withholdsState) return this.othersNeedLeader;
    return this.state === 'confirmed' || !isLeading;
  }

  /** Judges the state on the disk before clients can read it. Rejects if the server must stop. */
  async checkFormerState(voters: Configuration['voters']): Promise<void> {
    const { tables } = this.collaborators.view;
    const stored = storedAclMode(tables);
    this.hadAcls = serverSecret(tables) !== undefined;
    if (stored) this.meet(stored.Mode);
    else if (this.state !== 'confirmed' && (this.hadAcls ||= await this.collaborators.logHasAcls()))
      await this.compareWith(voters);
    if (this.state instanceof Error) throw this.state;
  }

  /** ACLs have protected the state on the disk, and no other server has yet confirmed that this one's mode is strong enough. */
  get withholdsState(): boolean {
    return this.hadAcls && this.state !== 'confirmed';
  }

  /** The cluster has stored this mode. */
  meet(mode: AclMode): void {
    if (isWeakerMode(this.own.mode, mode)) this.stop(new StrongerAclMode(mode));
    else if (!this.hasStopped) this.state = 'confirmed';
  }

  private get hasStopped(): boolean {
    return this.state instanceof Error;
  }

  /** A message can have begun the comparison while the server loaded its state. Then this waits for that one. */
  private compareWith(voters: Configuration['voters'], sender?: ServerId): Promise<void> {
    if (this.state === 'unconfirmed') this.comparison = this.compare(voters, sender);
    return this.comparison;
  }

  private async compare(voters: Configuration['voters'], sender: ServerId | undefined): Promise<void> {
    const isAlone = voters.length === 1 && voters[0]!.id === this.own.id;
    if (isAlone) return void (this.state = 'confirmed');
    this.state = 'asking';
    const answers = await Promise.all(this.addressesOf(voters, sender).map(this.collaborators.ask));
    if (this.state !== 'asking') return;
    const isAllowing = this.own.mode === 'allow';
    const modes = answers.flatMap((mode) => (mode === 'enabled' ? (isAllowing ? [] : 'allow') : (mode ?? [])));
    this.othersNeedLeader = isAllowing && answers.includes('enabled');
    if (modes.length === 0) this.state = 'unconfirmed';
    else if (modes.every((mode) => isWeakerMode(this.own.mode, mode))) this.stop(new WeakerServer(modes[0]!));
    else this.state = 'confirmed';
  }

  /** A server that announces no cluster has not been admitted itself, so it vouches for nobody. */
  private addressesOf(voters: Configuration['voters'], sender: ServerId | undefined): readonly string[] {
    const { members } = this.collaborators;
    const admitted = members.servers().filter(({ id, cluster, status }) => {
      return id === sender || (cluster !== undefined && status === 'alive');
    });
    const addresses = new Map([
      ...voters.map(({ id, address }) => [id, members.serverById(id, address)?.rpcAddress ?? address] as const),
      ...admitted.map(({ id, rpcAddress }) => [id, rpcAddress] as const),
    ]);
    addresses.delete(this.own.id);
    return [...addresses.values()];
  }

  private stop(reason: Error): void {
    if (this.hasStopped) return;
    this.state = reason;
    this.collaborators.stop(reason);
  }
}
