import type { Agent } from 'node:http';
import { withRecoveryToken, type AccessControl } from '@tribune/acl';
import { sleep } from '@tribune/platform';
import { LEADERLESS_MS, type LinkState, type StateApi } from '@tribune/protocol';
import type { Permits, StoredAnswers } from '@tribune/replica';
import type { View } from '@tribune/state-store';
import type { CompositionInput } from '../composition/composition';
import { RemoteAccess, type RemoteAccessCollaborators } from './remote-access';
import { askForToken } from './token-question';

interface LinkParts extends Required<Pick<RemoteAccessCollaborators, 'noteLacks'>> {
  readonly servers: Agent;
  readonly linkState: LinkState;
  readonly state: Pick<StateApi, 'readFence'>;
  readonly view: Pick<View, 'atLeast' | 'lastProgress'> & {
    readonly permits?: Permits | undefined;
    readonly stored?: Pick<StoredAnswers, 'grantOf'> | undefined;
  };
}

/** A request with a new token waits at most this long for the replica. */
const CATCH_UP_MS = 2_000;

/** Resolves the tokens of a client agent's own routes. Without ACLs, the agent only passes tokens on, as in Consul. */
export function agentAccess(
  { config, ports, tokens }: CompositionInput,
  { servers, linkState, state, view, noteLacks }: LinkParts,
): AccessControl | undefined {
  const { accessControl, datacenter, nodeName } = config;
  if (!accessControl.isEnabled) return undefined;
  const ask = (secret: string) => askForToken(servers, datacenter, secret);
  const lacksLeader = (): boolean => linkState.hasFeed && (view.lastProgress?.lastContactMs ?? 0) >= LEADERLESS_MS;
  const isCutOff = (): boolean => !linkState.expectsServerAt(ports.clock.monotonicMs());
  const origin = { node: nodeName, address: '' };
  const follow = async (token: string) => {
    const { permits } = view;
    // Reads need the remaining room more urgently.
    return permits?.isCrowdedFor?.(token) ? undefined : permits?.get({ token, origin }, undefined, 'held');
  };
  const followed = (token: string) => {
    const permit = view.permits?.get({ token, origin }, undefined, 'held');
    return permit instanceof Promise ? undefined : permit;
  };
  const heardMs = (): number => {
    const { atMs = -Infinity, lastContactMs = 0 } = view.lastProgress ?? {};
    return atMs - lastContactMs;
  };
  const reachFence = async (): Promise<void> => {
    const fence = await state.readFence();
    if (fence.kind === 'confirmed') await view.atLeast(fence.revision);
  };
  const catchUp = async (): Promise<void> => {
    const waiting = new AbortController();
    await Promise.race([reachFence().catch(() => undefined), sleep(ports.clock, CATCH_UP_MS, waiting.signal)]);
    waiting.abort();
  };
  const access = new RemoteAccess(accessControl, {
    ...ports,
    logger: ports.logger.child('acl'),
    ask,
    follow,
    followed,
    stored: (token) => view.stored?.grantOf(token),
    heardMs,
    isCutOff,
    lacksLeader,
    catchUp,
    noteLacks,
  });
  return withRecoveryToken(access, tokens, nodeName);
}
