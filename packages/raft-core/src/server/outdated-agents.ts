import { memberRefusal, type Member } from '@tribune/model';
import type { MemberChange } from './lan-members';

/** Knows the addresses of the live members that are older than the oldest peer, because their calls do not name their version. */
export class OutdatedAgents {
  private readonly byName = new Map<string, Member>();

  constructor(private readonly members: () => readonly Member[]) {}

  /** Returns whether the member is outdated. */
  observe({ kind, member }: MemberChange): boolean {
    const isOutdated = kind === 'known' && member.status === 'alive' && memberRefusal(member) !== undefined;
    if (isOutdated) this.byName.set(member.name, member);
    else this.byName.delete(member.name);
    return isOutdated;
  }

  /** An address that another live member shares is not refused. */
  refusalAt(host: string): string | undefined {
    const outdated = [...this.byName.values()].find(({ address }) => address === host);
    if (!outdated) return undefined;
    const sharesIt = ({ name, address, status }: Member): boolean =>
      address === host && status === 'alive' && !this.byName.has(name);
    return this.members().some(sharesIt) ? undefined : memberRefusal(outdated);
  }
}
