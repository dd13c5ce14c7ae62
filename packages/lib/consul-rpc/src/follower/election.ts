import { REQUEST, type Fields, type Message, type Sender } from './messages';
import { atLeast, type Peer } from './peers';
import type { Voter } from './voter';

/** How long another server may take for a small request, which includes a write to its disk. Milliseconds. */
export const RESPONSE_MS = 2_000;

/** One attempt of this server to be elected by the voters of Consul's Raft group. */
export class Election {
  /** How many other voters make a majority together with this server. */
  readonly needed: number;

  /** `others` are all other voters. With `isTransfer` the leader has asked for the election, so voters do not protect it. */
  constructor(
    private readonly self: Sender,
    private readonly voter: Voter,
    readonly others: readonly Peer[],
    private readonly isTransfer: boolean,
  ) {
    this.needed = Math.floor((others.length + 1) / 2);
  }

  /** The voters that may run Tribune. Only they can accept a handover. */
  get followers(): readonly Peer[] {
    return this.others.filter(({ program }) => program !== 'consul');
  }

  /** Whether a majority runs Tribune and would elect this server. Asking changes nothing. */
  async isPromising(): Promise<boolean> {
    // The handover of a large state takes longer than any timeout, and must not be interrupted while its proposer works.
    const elected = this.followers.find(({ address }) => address === this.voter.votedFor);
    const response = elected && (await this.ask(elected, REQUEST.preVote, this.voter.term + 1).catch(() => undefined));
    if (response?.flag('Leading')) return false;
    const grants = this.followers.map(async (peer) => {
      const answer = await this.ask(peer, REQUEST.preVote, this.voter.term + 1);
      return answer.isFromTribune && answer.flag('Granted');
    });
    return atLeast(this.needed, grants);
  }

  /** The voters that run Consul and accept connections. */
  async consulVoters(): Promise<readonly Peer[]> {
    const verdicts = await Promise.all(this.others.map((peer) => this.runsConsul(peer)));
    return this.others.filter((_, at) => verdicts[at]);
  }

  /** Asks these voters for their votes in a term that this server has begun. */
  async isWon(term: number, voters: readonly Peer[]): Promise<boolean> {
    const grants = voters.map(async (peer) => (await this.ask(peer, REQUEST.vote, term)).flag('Granted'));
    return (await atLeast(this.needed, grants)) && this.voter.term === term;
  }

  private async runsConsul(peer: Peer): Promise<boolean> {
    if (peer.program === 'tribune' || !peer.mayBeAlive || !(await peer.client.connect())) return false;
    if (peer.program === 'consul') return true;
    // Older versions of Consul close the connection at a pre-vote.
    const response = await this.ask(peer, REQUEST.preVote, this.voter.term + 1).catch(() => undefined);
    return !response?.isFromTribune;
  }

  private async ask(peer: Peer, type: number, term: number): Promise<Message> {
    const { voter } = this;
    const { last } = voter;
    const request: Fields = {
      Term: term,
      Candidate: this.self.address,
      LastLogIndex: last.index,
      LastLogTerm: last.term,
      LeadershipTransfer: this.isTransfer,
    };
    const response = await peer.client.ask(type, request, RESPONSE_MS);
    // Older versions of Consul send no ID.
    if (![peer.id, ''].includes(response.text('ID'))) throw new Error(`another server is at ${peer.address}`);
    if (response.term > term) await voter.inTurn(() => voter.acceptsTerm(response.term));
    return response;
  }
}
