import { framedRecord, recordsIn, type Base, type FollowerStore, type Handover } from '@tribune/consul-data/follower';
import { RESPONSE_MS, type Election } from './election';
import { REQUEST, type Fields, type Message } from './messages';
import { atLeast, type Peer } from './peers';
import type { Voter } from './voter';

/** Another server gets this long to store a state: 10 s, and a second for each megabyte. Milliseconds. */
const transferMs = (bytes: number): number => 10_000 + bytes / 1_000;

/** The state at the end of Consul's log. All servers get it from one of them, so that their tables are the same to the last byte. */
export interface FinalState {
  readonly base: Base;
  readonly chunks: readonly Uint8Array[];
}

/** A handover that a majority has stored. It can never be taken back. */
export interface Decision {
  readonly handover: Handover;
  readonly chunks: readonly Uint8Array[];
  /** Tells the servers that have stored it, and resolves when enough of them have begun for an election. */
  announce(): Promise<void>;
}

/** Offers a handover to the other followers, as the leader of `term`. Undefined if no majority has accepted it. */
export async function propose(
  { base, chunks }: FinalState,
  term: number,
  { election, voter, store }: { readonly election: Election; readonly voter: Voter; readonly store: FollowerStore },
): Promise<Decision | undefined> {
  const handover = { ...base, acceptedIn: term };
  const body = chunks.map(framedRecord);
  const Size = body.reduce((sum, piece) => sum + piece.length, 0);
  const offer = async ({ id, client }: Peer): Promise<boolean> => {
    const request = { Term: term, Handover: JSON.stringify(handover), Size };
    const response = await client.ask(REQUEST.handover, request, transferMs(Size), body);
    return response.text('ID') === id && response.flag('Success');
  };
  const offers = election.followers.map(offer);
  const [isAccepted, publish] = await Promise.all([
    atLeast(election.needed, offers),
    store.stageHandover(handover, chunks),
  ]);
  // This server accepts last. If the others fail, it has promised nothing, and can still vote for a server of Consul.
  if (!isAccepted || !(await voter.acceptHandover(handover, publish))) return undefined;
  const tell = async ({ client }: Peer, at: number): Promise<boolean> => {
    if (!(await offers[at])) return false;
    await client.ask(REQUEST.begin, { Term: term }, RESPONSE_MS + transferMs(Size));
    return true;
  };
  return {
    handover,
    chunks,
    announce: async () => void (await atLeast(election.needed, election.followers.map(tell))),
  };
}

/** Answers the offer of a handover. */
export async function acceptOffer(
  request: Message,
  body: AsyncIterable<Buffer>,
  voter: Voter,
  store: FollowerStore,
): Promise<Fields> {
  if (request.term < voter.term) return { Term: voter.term, Success: false };
  const handover = JSON.parse(request.text('Handover')) as Handover;
  const publish = await store.stageHandover(handover, recordsIn(body, request.number('Size'), 'the handover'));
  const Success = await voter.acceptHandover(handover, publish);
  return { Term: voter.term, Success };
}
