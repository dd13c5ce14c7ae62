import type { RenewalRequest, SessionRenewal, TermConfirmation } from '../api/state';
import type { ServerLink } from './server-link';
import { Batcher, type Link } from './batcher';
import { CONFIRMATIONS } from './methods';

type Member = Batcher<RenewalRequest | undefined, TermConfirmation | undefined>;

/** Returns whether a majority of the leader's voters has confirmed its term. `raft-core/src/core/term-claim.ts` has the argument. */
export function isConfirmed(
  { term, voters }: TermConfirmation,
  all: readonly (TermConfirmation | undefined)[],
): boolean {
  const agreeing = voters.filter((id) => all.some((one) => one?.serverId === id && one.term === term));
  return agreeing.length > voters.length / 2;
}

export interface Confirmed {
  readonly revision: number;
  /** The agent's own server has not applied that revision yet, so the read needs a further round trip. */
  readonly isOwnBehind: boolean;
  readonly renewal: SessionRenewal | undefined;
}

/** The servers that an agent asks at the same time: the leader, its own server, and as many others as a majority needs. */
export class Quorum {
  private readonly leader: Member;
  /** The agent's own server comes first, unless it is the leader. */
  private readonly followers: Member[];
  private readonly added = new Map<Member, ServerLink>();
  private readonly isOwnLeader: boolean;

  constructor(
    private readonly link: Link,
    leader: ServerLink,
  ) {
    this.isOwnLeader = leader === link.own;
    this.leader = this.memberAt(leader);
    this.followers = this.isOwnLeader ? [] : [this.memberAt(link.own)];
  }

  /** Keeps those of the candidates that respond first, until there is a majority. Returns whether there is one. */
  async complete(candidates: () => readonly ServerLink[]): Promise<boolean> {
    const all = await this.askAll(undefined);
    const [leader] = all;
    if (!leader) return false;
    if (!isConfirmed(leader, all)) for (const choice of candidates()) this.added.set(this.memberAt(choice), choice);
    const asked = new Map(
      [...this.added.keys()].map((member) => [member, member.share(undefined).then((one) => ({ member, one }))]),
    );
    while (!isConfirmed(leader, all) && asked.size > 0) {
      const { member, one } = await Promise.race(asked.values());
      asked.delete(member);
      all.push(one);
      if (one?.term === leader.term) this.followers.push(member);
    }
    for (const member of this.added.keys()) if (!this.followers.includes(member)) this.dismiss(member);
    return isConfirmed(leader, all);
  }

  async ask(renewal?: RenewalRequest): Promise<Confirmed | undefined> {
    const all = await this.askAll(renewal);
    const [leader, own] = all;
    if (!leader || !isConfirmed(leader, all)) return undefined;
    const { revision, renewals } = leader;
    return { revision, isOwnBehind: !this.isOwnLeader && (own?.revision ?? 0) < revision, renewal: renewals[0] };
  }

  close(): void {
    for (const member of [this.leader, ...this.followers, ...this.added.keys()]) this.dismiss(member);
  }

  private askAll(renewal: RenewalRequest | undefined): Promise<(TermConfirmation | undefined)[]> {
    return Promise.all([this.leader.send(renewal), ...this.followers.map((member) => member.share(undefined))]);
  }

  private memberAt(own: ServerLink): Member {
    return new Batcher(CONFIRMATIONS, { ...this.link, own, holdMs: 0, ways: undefined });
  }

  private dismiss(member: Member): void {
    member.close();
    this.added.get(member)?.close();
  }
}
