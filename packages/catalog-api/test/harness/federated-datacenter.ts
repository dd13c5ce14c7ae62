import { initialEntries, NO_ACCESS_CONTROL, serverTokenCommand, TokenResolver } from '@tribune/acl';
import type { Journal } from '@tribune/journal';
import { seededRandom, silentLogger, systemClock } from '@tribune/platform';
import { VIRTUAL_ADDRESS_POOL, type Member } from '@tribune/model';
import {
  GrpcServer,
  permissionDenied,
  StateService,
  tunnelService,
  type MembershipApi,
  type MembershipEvent,
  type StateApi,
} from '@tribune/protocol';
import type { EntryRow } from '@tribune/state-store';
import { LocalAuthority, LocalState } from '@tribune/testkit';
import type { CatalogApiCollaborators, CatalogApiOptions } from '../../src/index';
import { AgentFixture } from './agent-fixture';
import { exchange, type Answer } from './exchange';
import { memoryJournal } from './memory-journal';
import { StubMembership } from './stub-membership';

export interface FederationOptions {
  readonly primaryDatacenter?: string;
  /** With access control: the secret of the first token. */
  readonly managementToken?: string;
  readonly replicationToken?: string;
  /** What it has stored before its start. */
  readonly entries?: readonly Pick<EntryRow, 'kind' | 'name' | 'value'>[];
  readonly api?: Partial<CatalogApiOptions>;
}

/** The server of one datacenter, which others reach on its RPC port. */
export class FederatedDatacenter {
  readonly state = new LocalState(systemClock);
  private fixture!: AgentFixture;
  private grpc!: GrpcServer;
  private journal!: Journal;
  private service!: StateService;
  private port = 0;
  private readonly servers: Member[] = [];

  constructor(
    readonly name: string,
    private readonly options: FederationOptions = {},
  ) {}

  async start(): Promise<this> {
    const { primaryDatacenter = this.name, managementToken, replicationToken = '', api } = this.options;
    const { state } = this;
    this.prepare(primaryDatacenter !== this.name);
    const rules = { defaultPolicy: 'deny', enableKeyListPolicy: false, datacenter: this.name } as const;
    const access = managementToken
      ? new TokenResolver(state.view, { ...rules, isSecondary: primaryDatacenter !== this.name }, Date.now)
      : NO_ACCESS_CONTROL;
    this.journal = await memoryJournal(state, access);
    const collaborators: Partial<CatalogApiCollaborators> = {
      ...{ state, view: state.view, access, random: seededRandom(1), journal: this.journal },
      authority: new LocalAuthority(state, Date.now),
      membership: this.membership(),
      replicationToken: () => replicationToken,
    };
    const options = {
      datacenter: this.name,
      primaryDatacenter,
      replicatesTokens: true,
      leaderHoldMs: 1_000,
      connect: true,
      nodeId: SERVER_ID,
      ...api,
    };
    this.fixture = await AgentFixture.start(options, collaborators);
    await this.listen();
    return this;
  }

  /** They find each other in the WAN pool. */
  knows(other: FederatedDatacenter): void {
    this.servers.push(member(other.name, other.port));
  }

  ask(
    line: string,
    body?: string | Buffer | object,
    token = this.options.managementToken,
    more: Record<string, string> = {},
  ): Promise<Answer> {
    const [method = '', path = ''] = line.split(' ');
    const text = typeof body === 'string' ? body : JSON.stringify(body);
    const bytes = body === undefined || Buffer.isBuffer(body) ? body : Buffer.from(text);
    const headers = { ...more, ...(token && { 'X-Consul-Token': token }) };
    return exchange(this.fixture.port, { method, path, body: bytes, headers });
  }

  /** Other datacenters reach it no more. */
  async cut(): Promise<void> {
    this.service.close();
    await this.grpc.stop();
  }

  async listen(): Promise<void> {
    const api = (): StateApi => this.guardedState();
    this.service = new StateService({ api, leaderOnly: api, logger: silentLogger });
    this.grpc = new GrpcServer({ address: `127.0.0.1:${this.port}`, security: 'plain' }, silentLogger);
    const tunnel = tunnelService(
      (connection) => this.fixture.api.accept(connection),
      (exchange) => this.fixture.api.serve(exchange),
    );
    this.grpc.add('tribune.tunnel.v1.Tunnel', tunnel);
    await this.grpc.add('tribune.state.v1.State', this.service.implementation()).start();
    this.port = this.grpc.port;
  }

  async stop(): Promise<void> {
    await this.fixture.stop();
    await this.cut();
    this.state.stop();
    await this.journal.stop();
  }

  /** As its first leader does it. */
  private prepare(isSecondary: boolean): void {
    const { state } = this;
    const { managementToken: managementSecret } = this.options;
    state.apply({ type: 'entry-set', ...VIRTUAL_ADDRESS_POOL, value: '0' });
    for (const { kind, name, value } of this.options.entries ?? [])
      state.apply({ type: 'entry-set', kind, name, value });
    if (!managementSecret) return;
    state.apply(serverTokenCommand(`the servers of ${this.name}`));
    const config = { managementSecret, managementAccessor: MANAGEMENT, nowMs: Date.now(), isSecondary };
    for (const command of initialEntries(config, state.view.tables)) state.apply(command);
  }

  /** Only the first token may follow its state. */
  private guardedState(): StateApi {
    const { state, options } = this;
    const feed: StateApi['feed'] = (signal, token = '') => {
      if (options.managementToken && token !== options.managementToken) throw permissionDenied('ACL not found');
      return state.feed(signal);
    };
    return Object.assign(Object.create(state) as LocalState, { feed });
  }

  private membership(): MembershipApi {
    const { servers } = this;
    const stub = new StubMembership('n1');
    async function* watch(signal: AbortSignal): AsyncIterable<MembershipEvent> {
      while (servers.length === 0 && !signal.aborted) await new Promise((resolve) => setTimeout(resolve, 10));
      yield { kind: 'snapshot', pool: 'wan', members: servers };
      yield* stub.watch(signal);
    }
    return Object.assign(Object.create(stub) as MembershipApi, { watch });
  }
}

/** Of the only server in a `LocalState`. */
const SERVER_ID = '00000000-0000-0000-0000-000000000001';
export const MANAGEMENT = '00000000-1111-2222-3333-444444444444';

const member = (dc: string, port: number): Member => ({
  name: `server.${dc}`,
  address: '127.0.0.1',
  port: 8302,
  tags: { role: 'consul', dc, port: String(port) },
  status: 'alive',
  protocolMin: 1,
  protocolMax: 5,
  protocolCurrent: 2,
  delegateMin: 2,
  delegateMax: 5,
  delegateCurrent: 4,
});
