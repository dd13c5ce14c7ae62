import { askJson } from '@tribune/pipeline/forwarding';
import { TunnelAgent, type Tunnel } from '@tribune/protocol';

/** Anybody can send unknown tokens, so further ones are refused at once. */
const REQUESTS_MAX = 32;

/** Lets a `catalog-api` in another process fetch tokens from the primary datacenter, which it does for any request that has one. */
export class TokenFinder {
  private readonly agent: TunnelAgent;
  private readonly running = new Map<string, Promise<void>>();

  constructor(open: Tunnel['open']) {
    this.agent = new TunnelAgent({ open, close: () => undefined });
  }

  /** Never rejects. */
  find(token: string): Promise<void> | undefined {
    const { running } = this;
    const end = (): void => void running.delete(token);
    if (!running.has(token) && running.size < REQUESTS_MAX) running.set(token, this.use(token).then(end, end));
    return running.get(token);
  }

  close(): void {
    this.agent.destroy();
  }

  private async use(token: string): Promise<unknown> {
    return askJson(this.agent, { method: 'GET', path: '/v1/acl/token/self?stale', token });
  }
}
