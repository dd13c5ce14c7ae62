import type { Agent } from 'node:http';
import { ANONYMOUS_SECRET, MANAGEMENT_POLICY, type Token } from '@tribune/acl';
import { parseTime } from '@tribune/http-api';
import { activeRoot } from '@tribune/mesh';
import { CERTIFICATE_ROOT } from '@tribune/model';
import { askForWhole, askJson } from '@tribune/pipeline/forwarding';
import { timeLimit } from '@tribune/platform';
import type { EntryRow } from '@tribune/state-store';
import type { Datacenters } from '../../datacenters/datacenters';
import type { Identity } from './identity';

type Question = Parameters<typeof askJson>[1];

/** `consul-rpc` translates this path, which the HTTP API does not have. */
const CONSUL_ROOTS = '/v1/internal/replication/roots' as Question['path'];

/** The responses to comparisons of ACL copies have this header. Its value is the index that the next reset must name. */
export const BOOTSTRAP_HEADER = 'X-Tribune-Bootstrap-Index';
const ANSWER_MS_MAX = 5_000;
const ANSWER_BYTES_MAX = 1 << 16;

/** Asks the servers that respond for another datacenter now. */
export class RemoteSource {
  constructor(
    readonly datacenter: string,
    private readonly datacenters: Pick<Datacenters, 'stateOf' | 'agentFor' | 'isOfConsul'>,
  ) {}

  get isKnown(): boolean {
    return this.datacenters.agentFor(this.datacenter) !== undefined;
  }

  get isOfConsul(): boolean {
    return this.datacenters.isOfConsul(this.datacenter);
  }

  async ask(question: Question): ReturnType<typeof askJson> {
    return askJson(this.agent, question);
  }

  async identity(token: string, signal: AbortSignal): Promise<Identity> {
    if (!this.isOfConsul) return this.identityOfTribune(token, signal);
    return { aclsSince: await this.aclsSince(), trustDomain: await this.trustDomainOfConsul() };
  }

  async aclsSince(): Promise<number | undefined> {
    const { status, body } = await this.ask({ method: 'GET', path: '/v1/acl/token/self', token: ANONYMOUS_SECRET });
    if (status === 200) return Math.floor((parseTime((JSON.parse(body) as Token).CreateTime) ?? 0) / 1_000);
    if (status === 403 || body.includes('ACL support disabled')) return undefined;
    throw new Error(body);
  }

  /** Rejects after one round trip if the token may not read ACL objects. A subscription takes much longer to find that out. */
  async requireAclAccess(token: string): Promise<void> {
    const { status, body } = await this.ask({ method: 'GET', path: `/v1/acl/policy/${MANAGEMENT_POLICY.ID}`, token });
    if (status === 403) throw new Error(token === '' ? 'this server has no replication token' : body);
  }

  /** Needs no token. Consul and 0.6.0 do not tell it. */
  async bootstrapIndex(): Promise<number | undefined> {
    if (this.isOfConsul) return undefined;
    const { agent } = this;
    const { signal, end } = timeLimit(new AbortController().signal, ANSWER_MS_MAX);
    const question = { method: 'POST', path: '/v1/internal/acl/compare', headers: {}, body: '[]', signal };
    const { status, headers, body } = await askForWhole(agent, question, ANSWER_BYTES_MAX).finally(end);
    if (status >= 500) throw new Error(String(body));
    const index = headers[BOOTSTRAP_HEADER.toLowerCase()];
    return index === undefined ? undefined : Number(index);
  }

  async trustDomainOfConsul(): Promise<string | undefined> {
    const { status, body } = await this.ask({ method: 'GET', path: CONSUL_ROOTS, token: '' });
    if (status === 200) return trustDomainOf((JSON.parse(body) as { row: EntryRow }[]).map(({ row }) => row));
    if (body.includes('Connect must be enabled')) return undefined;
    throw new Error(body);
  }

  private get agent(): Agent {
    const agent = this.datacenters.agentFor(this.datacenter);
    if (!agent) throw new Error(`no server of ${this.datacenter} is known`);
    return agent;
  }

  private async identityOfTribune(token: string, signal: AbortSignal): Promise<Identity> {
    const remote = this.datacenters.stateOf(this.datacenter, token);
    let identity: Identity | undefined;
    try {
      await remote.follow([{ kind: 'entries', of: CERTIFICATE_ROOT }], signal, async () => {
        const { id: cluster, isRestored } = remote.lineage;
        const trustDomain = trustDomainOf(remote.view.tables.entries.ofKind(CERTIFICATE_ROOT));
        identity = { cluster, isRestored, aclsSince: await this.aclsSince(), trustDomain };
      });
    } catch (error) {
      // An empty cluster does not know the token.
      if (remote.isDenied && token !== '') return this.identityOfTribune('', signal);
      throw error;
    }
    signal.throwIfAborted();
    return identity!;
  }
}

export const trustDomainOf = (roots: readonly EntryRow[]): string | undefined => activeRoot(roots)?.clusterId;
