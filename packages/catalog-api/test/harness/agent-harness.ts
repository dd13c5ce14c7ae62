import type { AccessControl } from '@tribune/acl';
import { Metrics, seededRandom, silentLogger, systemClock, type LogSource } from '@tribune/platform';
import { LocalAuthority, LocalState } from '@tribune/testkit';
import type { AgentApi, PeerCalls, StateApi } from '@tribune/protocol';
import { catalogApiDefaults, type CatalogApi, type AuditSink, type CatalogApiOptions } from '../../src/index';
import { StubAgent } from './stub-agent';
import { StubMembership } from './stub-membership';
import { memoryJournal } from './memory-journal';
import { seedOwnNode } from './own-node';
import { withDuties } from './with-duties';

export interface Harness {
  readonly api: CatalogApi;
  readonly peerCalls: PeerCalls;
  readonly state: LocalState;
  readonly authority: LocalAuthority;
  readonly membership: StubMembership;
  readonly metrics: Metrics;
  readonly base: string;
  stop(): Promise<void>;
}

export const NODE_NAME = 'conf-node';
export const NODE_ID = '11111111-2222-3333-4444-000000000001';

/**
 * The HTTP API of a development agent in this process: one server, one member, its own node in the catalog. `wrapState`
 * can replace methods of the state service.
 */
export async function startHarness(
  overrides: Partial<CatalogApiOptions> = {},
  wrapState: (state: LocalState) => StateApi = (state) => state,
  access?: AccessControl | ((state: LocalState) => AccessControl),
  audit?: AuditSink,
): Promise<Harness> {
  const state = new LocalState(systemClock);
  const control = typeof access === 'function' ? access(state) : access;
  const journal = await memoryJournal(state, control);
  const authority = new LocalAuthority(state, () => Date.now());
  seedOwnNode(state, { node: NODE_NAME, id: NODE_ID });
  const membership = new StubMembership(NODE_NAME);
  const metrics = new Metrics();
  const options: CatalogApiOptions = {
    ...catalogApiDefaults,
    dev: true,
    nodeName: NODE_NAME,
    nodeId: NODE_ID,
    http: [{ host: '127.0.0.1', port: 0 }],
    ...overrides,
  };
  const agent: AgentApi = new StubAgent(NODE_NAME, NODE_ID);
  const { api, duties, all } = withDuties(options, {
    state: wrapState(state),
    view: state.view,
    membership,
    agent,
    logSource: silentSource,
    clock: systemClock,
    random: seededRandom(1),
    logger: silentLogger,
    metrics,
    access: control,
    journal,
    authority,
    audit: () => audit,
    control: { reload: async () => [], leave: async () => undefined, setToken: async () => undefined },
  });
  await all.start();
  const stop = async (): Promise<void> => {
    await all.stop();
    state.stop();
    await journal.stop();
  };
  return {
    api,
    peerCalls: duties.peerCalls,
    state,
    authority,
    membership,
    metrics,
    base: `http://127.0.0.1:${api.port}`,
    stop,
  };
}

const silentSource: LogSource = { ...silentLogger, setLevel: () => undefined, follow: () => () => undefined };
