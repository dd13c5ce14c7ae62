import type { Clock } from '@tribune/platform';
import type { ProposeResult, SessionRenewal } from '../api/state';
import type { Received, StateProto } from '../grpc/messages';
import { RETRY_ELSEWHERE } from '../grpc/rate-limit';
import { LeaderLink } from './leader-link';
import type { ServerChoice } from './server-choice';
import type { StateClient } from './state-client';

export interface LeaderRoutePorts {
  /** The choice of the agent's own server. */
  readonly choice: ServerChoice;
  readonly servers: () => readonly string[];
  /** The client must fail at once when it cannot reach the server. */
  readonly connect: (address: string) => StateClient;
  readonly clock: Clock;
}

/** Returns a client that sends writes and session renewals through a {@link LeaderLink} while that is open. */
export function withLeaderLink(usual: StateClient, ports: LeaderRoutePorts): StateClient {
  const link = new LeaderLink({ ...ports, watchLeader: (changed, ended) => watchLeader(ports, changed, ended) });
  const propose: StateClient['propose'] = (command, token, origin) => {
    // A write must not overtake those that are taking the usual way.
    const sent =
      usual.depth > 0 ? undefined : link.send((leader) => leader.propose(command, token, origin), isLeaderLost);
    const sendAsUsual = (): Promise<ProposeResult> => usual.propose(command, token, origin);
    return sent?.then((result) => (isNotExecuted(result) ? sendAsUsual() : result)) ?? sendAsUsual();
  };
  const renewAndRead: StateClient['renewAndRead'] = (id, token, tenant) => {
    const sent = link.send((leader) => leader.renewAndRead(id, token, tenant), hasNoLeader);
    const sendAsUsual = (): Promise<SessionRenewal> => usual.renewAndRead(id, token, tenant);
    return sent?.then((result) => (hasNoLeader(result) ? sendAsUsual() : result)) ?? sendAsUsual();
  };
  return Object.assign(Object.create(usual) as StateClient, {
    propose,
    renewAndRead,
    renewSession: async (id: string, token?: string) => (await renewAndRead(id, token)).outcome,
    close(): void {
      link.close();
      usual.close();
    },
  });
}

/** Each server has a rate limit of its own, so the agent's server may accept what the leader has refused. */
const isNotExecuted = (result: ProposeResult): boolean =>
  result.kind === 'noLeader' || (result.kind === 'refused' && result.reason === RETRY_ELSEWHERE);

const isLeaderLost = (result: ProposeResult): boolean => result.kind === 'unknown' || isNotExecuted(result);

const hasNoLeader = ({ outcome }: SessionRenewal): boolean => outcome === 'noLeader';

function watchLeader(
  { choice, servers }: LeaderRoutePorts,
  changed: (address: string) => void,
  ended: () => void,
): () => void {
  const server = choice.get();
  if (!server) {
    queueMicrotask(ended);
    return () => undefined;
  }
  let isWanted = true;
  const call = server.stub.followLeader({}, server.metadata);
  call.on('data', ({ address }: Received<StateProto['Leader']>) => {
    if (isWanted) changed(address !== server.address && servers().includes(address) ? address : '');
  });
  // Every end of the call has a status, also that of a server without this method.
  call.on('error', () => undefined).on('status', () => isWanted && ended());
  return () => {
    isWanted = false;
    call.cancel();
  };
}
