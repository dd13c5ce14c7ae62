import type { RaftPeer } from '@tribune/consul-data/follower';
import { isFollower, isOfConsul, serverOf, servingTags, type Member } from '@tribune/model';
import type { Security } from '@tribune/platform';
import { RaftClient } from './connection';
import type { Sender } from './messages';

/** Another server of Consul's Raft group, with what gossip knows about it. */
export interface Peer extends RaftPeer {
  readonly name: string;
  /** The program that it runs; `unknown` if gossip does not know the server. */
  readonly program: 'consul' | 'tribune' | 'unknown';
  /** False if gossip says that it has failed or is leaving. */
  readonly mayBeAlive: boolean;
  /** It runs Tribune, or has left the cluster. Otherwise Consul may only be restarting there. */
  readonly hasGivenUpConsul: boolean;
  readonly client: RaftClient;
}

export interface Server {
  readonly name: string;
  readonly address: string;
  /** It waits for Consul's servers to be replaced, without following them. */
  readonly waits: boolean;
  readonly follows: boolean;
}

const addressOf = (member: Member): string | undefined =>
  serverOf({ ...member, tags: servingTags(member.tags) })?.rpcAddress;

/** Finds the other servers. Gossip has their current addresses, which change with each start in Kubernetes. */
export class Peers {
  private readonly clients = new Map<string, RaftClient>();

  constructor(
    private readonly self: Sender,
    private readonly security: Security,
    /** The servers of this datacenter in the LAN pool, of both programs. */
    private readonly members: () => readonly Member[],
  ) {}

  others(peers: readonly RaftPeer[]): readonly Peer[] {
    const members = this.members();
    return peers
      .filter(({ id }) => id !== this.self.id)
      .map((peer) => {
        const same = members.filter(({ tags }) => tags.id === peer.id);
        const member = same.find(({ status }) => status === 'alive') ?? same[0];
        const address = (member && addressOf(member)) ?? peer.address;
        return {
          ...peer,
          address,
          name: member?.name ?? address,
          program: !member ? 'unknown' : isOfConsul(member) ? 'consul' : 'tribune',
          mayBeAlive: !member || member.status === 'alive',
          hasGivenUpConsul: member !== undefined && (!isOfConsul(member) || member.status === 'left'),
          client: this.clientOf(address),
        };
      });
  }

  /** The other servers that are alive and run this program, whether they are in the Raft group or not. */
  alive(program: 'consul' | 'tribune'): readonly Server[] {
    return this.members()
      .filter((member) => member.status === 'alive' && member.tags.id !== this.self.id)
      .filter((member) => isOfConsul(member) === (program === 'consul'))
      .map((member) => ({
        name: member.name,
        address: addressOf(member) ?? '',
        waits: serverOf(member) === undefined,
        follows: isFollower(member),
      }));
  }

  close(): void {
    for (const client of this.clients.values()) client.close();
  }

  private clientOf(address: string): RaftClient {
    const client = this.clients.get(address) ?? new RaftClient(address, this.self, this.security);
    this.clients.set(address, client);
    return client;
  }
}

/** Resolves with true as soon as `needed` of the answers are true, and with false when all have arrived without that. */
export function atLeast(needed: number, answers: readonly Promise<boolean>[]): Promise<boolean> {
  return new Promise((resolve) => {
    let agreed = 0;
    const count = (isAgreed: boolean): void => void (isAgreed && ++agreed >= needed && resolve(true));
    void Promise.all(answers.map((answer) => answer.then(count, () => undefined))).then(() => resolve(false));
    if (needed <= 0) resolve(true);
  });
}
