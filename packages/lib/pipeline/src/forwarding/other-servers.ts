import { withTimeLimit, type Clock, type Logger, type Random, type Security } from '@tribune/platform';
import { connectTunnel, TunnelAgent, type RaftServerInfo, type StateApi } from '@tribune/protocol';
import type { Requester } from '@tribune/replica';
import { senderHeaders } from './origin';
import { askForWhole } from './whole-answer';

/** A server without an answer after this time is taken for one that does not answer. Milliseconds. */
const LIMIT_MS = 2_000;
const ANSWER_BYTES_MAX = 1 << 20;

/** The HTTP APIs of the other servers of this datacenter, for questions that each answers for itself. */
export class OtherServers {
  constructor(
    private readonly state: StateApi,
    private readonly security: Security,
    private readonly options: { readonly nodeId: string },
    private readonly clock: Clock,
    private readonly random: Random,
    private readonly logger: Logger,
  ) {}

  /** The JSON that each of them answers for this caller; undefined in the place of those that do not answer. */
  async ask(path: string, caller: Requester, limitMs = LIMIT_MS): Promise<readonly unknown[]> {
    const { servers } = await this.state.raftConfiguration();
    const others = servers.filter(({ id }) => id !== this.options.nodeId);
    return Promise.all(others.map((server) => this.askOne(server, path, caller, limitMs).catch(() => undefined)));
  }

  private async askOne(
    { address }: RaftServerInfo,
    path: string,
    { token, origin }: Requester,
    limitMs: number,
  ): Promise<unknown> {
    const { security, clock, random, logger } = this;
    const limits = { holdMs: limitMs, acceptMs: limitMs };
    const tunnel = connectTunnel({ security, clock, random, logger, ...limits, servers: () => [address] });
    const agent = new TunnelAgent(tunnel);
    try {
      const headers = { ...senderHeaders(origin), ...(token !== '' && { 'X-Consul-Token': token }) };
      const signal = withTimeLimit(new AbortController().signal, limitMs);
      const { status, body } = await askForWhole(agent, { method: 'GET', path, headers, signal }, ANSWER_BYTES_MAX);
      return status === 200 && body ? JSON.parse(body.toString()) : undefined;
    } finally {
      agent.destroy();
      tunnel.close();
    }
  }
}
