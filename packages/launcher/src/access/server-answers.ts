import type { Agent } from 'node:http';
import { withRecoveryToken, type AccessControl } from '@tribune/acl';
import { throughServers, type RemoteCatalogs } from '@tribune/federation';
import { sleep, type Security } from '@tribune/platform';
import { connectAnsweringServers, type FeedServer, type PublicClient, type StateApi } from '@tribune/protocol';
import type { Permits } from '@tribune/replica';
import type { View } from '@tribune/state-store';
import type { CompositionInput } from '../composition/composition';
import { pingSlackOf } from '../options/ping-slack';
import type { ServerList } from './server-list';
import { RemoteAccess } from './remote-access';
import { askForToken } from './token-question';

/** What servers answer in the place of a client agent. */
export interface ServerAnswers {
  /** Without access control: only requests to other datacenters, whose servers this agent does not know. */
  readonly gateway?: Agent;
  readonly remote?: RemoteCatalogs;
  /** With it: all requests about the state, because only the servers know what a token may read. */
  readonly servers?: Agent;
  readonly publicApi?: PublicClient;
  /** Whether that is so now. @default always */
  readonly asksServers?: () => boolean;
  readonly access?: AccessControl;
}

interface AgentFeedParts {
  readonly feedServer: FeedServer;
  readonly state: Pick<StateApi, 'readFence'>;
  /** Returns the agent's replica, which is created later. */
  readonly replica: () => Pick<View, 'disconnectedMs' | 'atLeast'> & { readonly permits?: Permits | undefined };
}

/** A request with a new token waits at most this long for the replica. */
const CATCH_UP_MS = 2_000;

export function serverAnswers(
  { config, ports, tokens }: CompositionInput,
  list: ServerList,
  security: Security,
  { feedServer, state, replica }: AgentFeedParts,
): { readonly answers: ServerAnswers; close(): void } {
  const { accessControl, datacenter, nodeName } = config;
  const holdMs = config.keys.performance.rpc_hold_timeout;
  const logger = ports.logger.child('tunnel');
  const servers = (): readonly string[] => list.addresses();
  const agentCount = (): number => list.agentCount;
  const { agent, publicApi, close } = connectAnsweringServers({
    ...ports,
    logger,
    servers,
    security,
    holdMs,
    agentCount,
    pingSlackMs: pingSlackOf(config),
    feedServer,
  });
  if (!accessControl.isEnabled) {
    const remote = throughServers(publicApi.catalogFor, datacenter);
    // As in Consul, such an agent passes tokens on to servers that check them.
    const asksServers = (): boolean => list.hasAccessControl;
    return { answers: { gateway: agent, remote, servers: agent, publicApi, asksServers }, close };
  }
  const ask = (secret: string) => askForToken(agent, datacenter, secret);
  const isCutOff = (): boolean => replica().disconnectedMs > holdMs;
  const origin = { node: nodeName, address: '' };
  const follow = async (token: string) => {
    const { permits } = replica();
    // Reads need the remaining room more urgently.
    return permits?.isCrowdedFor?.(token) ? undefined : permits?.get({ token, origin }, undefined, 'held');
  };
  const reachFence = async (): Promise<void> => {
    const fence = await state.readFence();
    if (fence.kind === 'confirmed') await replica().atLeast(fence.revision);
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
    isCutOff,
    catchUp,
  });
  return { answers: { servers: agent, publicApi, access: withRecoveryToken(access, tokens, nodeName) }, close };
}
