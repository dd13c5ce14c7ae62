import { Writable } from 'node:stream';
import { createHealthRunner, type HealthRunner } from '@tribune/health-runner';
import type { Journal } from '@tribune/journal';
import { createLogger, Metrics, silentLogger, systemClock, systemRandom, type LogSource } from '@tribune/platform';
import type { Member } from '@tribune/model';
import type { MembershipApi } from '@tribune/protocol';
import { LocalAuthority, LocalState, SimClock } from '@tribune/testkit';
import {
  catalogApiDefaults,
  type CatalogApi,
  type CatalogApiCollaborators,
  type CatalogApiOptions,
} from '../../src/index';
import { memoryJournal } from './memory-journal';
import { withDuties } from './with-duties';

const NODE = {
  id: '5477ea27-081e-8b9e-f132-39a0c27d4567',
  node: 'n1',
  address: '127.0.0.1',
  datacenter: 'dc1',
  taggedAddresses: { lan: '127.0.0.1' },
  meta: {},
};

const MEMBER: Member = {
  name: 'n1',
  address: '127.0.0.1',
  port: 8301,
  tags: { role: 'consul', dc: 'dc1' },
  status: 'alive',
  protocolMin: 1,
  protocolMax: 5,
  protocolCurrent: 2,
  delegateMin: 2,
  delegateMax: 5,
  delegateCurrent: 4,
};

/** The HTTP API in front of a real agent and a state service without consensus; gossip knows one member. */
export class AgentFixture {
  /** Number of calls of `leave`. */
  leaveCount = 0;

  private constructor(
    readonly api: CatalogApi,
    readonly runner: HealthRunner,
    readonly state: LocalState,
    readonly logger: LogSource,
    readonly journal: Journal,
    private readonly all: { stop(): Promise<void> },
  ) {}

  static async start(
    options: Partial<CatalogApiOptions> = {},
    collaborators: Partial<CatalogApiCollaborators> = {},
  ): Promise<AgentFixture> {
    const state = new LocalState(systemClock);
    const journal = await memoryJournal(state, collaborators.access);
    const common = {
      state,
      journal,
      authority: new LocalAuthority(state, () => Date.now()),
      view: state.view,
      clock: systemClock,
      random: systemRandom,
      metrics: new Metrics(),
    };
    // Its clock does not advance, so that no check runs during a test.
    const runner = createHealthRunner(
      { node: NODE, syncWaitMs: 0 },
      { ...common, clock: new SimClock(), logger: silentLogger },
    );
    const logger = createLogger({
      level: 'error',
      format: 'text',
      destination: new Writable({ write: (_c, _e, done) => done() }),
    });
    const control = {
      reload: async () => [],
      leave: async () => void fixture.leaveCount++,
      setToken: async () => undefined,
    };
    const { api, all } = withDuties(
      {
        ...catalogApiDefaults,
        http: [{ host: '127.0.0.1', port: 0 }],
        nodeName: 'n1',
        nodeId: NODE.id,
        dev: true,
        ...options,
      },
      {
        ...common,
        logger: silentLogger,
        logSource: logger,
        agent: runner,
        membership: membership(),
        // As `consul agent -dev`: nothing is stored, and a reload reads no definitions.
        control,
        ...collaborators,
      },
    );
    await runner.start();
    await all.start();
    const fixture: AgentFixture = new AgentFixture(api, runner, state, logger, journal, all);
    return fixture;
  }

  get port(): number {
    return this.api.port;
  }

  async stop(): Promise<void> {
    await this.all.stop();
    await this.runner.stop();
    this.state.stop();
    await this.journal.stop();
  }
}

function membership(): MembershipApi {
  return {
    members: async (pool) => [pool === 'lan' ? MEMBER : { ...MEMBER, name: 'n1.dc1' }],
    localMember: async () => MEMBER,
    watch: async function* () {},
    join: async (_pool, [address]) => ({ joined: 0, errors: [`Failed to join ${address}: connection refused`] }),
    leave: async () => undefined,
    forceLeave: async () => 'unknown',
    fireEvent: async () => ({ ok: false, reason: 'not supported' }),
    announceLeader: async () => undefined,
    servePartitions: async () => undefined,
    events: async () => [],
    detections: async () => [],
    setTags: async () => undefined,
    coordinate: async () => undefined,
    query: async () => ({ ok: false, reason: 'not supported' }),
    queries: async function* () {},
    answerQuery: async () => ({ ok: false, reason: 'unknown query' }),
    keyring: async () => [],
    ownKeys: async () => [],
    stats: async () => ({ serf_lan: { members: '1' }, serf_wan: { members: '1' } }),
  };
}
