import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Metrics, silentLogger, systemClock, systemRandom, type Logger } from '@tribune/platform';
import { ownChange, type ProposeResult, type StateApi } from '@tribune/protocol';
import { decodeOutcome, encodeCommand, type Command, type Outcome } from '@tribune/state-store';
import { inDefaultTenant } from '@tribune/tenancy';
import { freePort } from '@tribune/testkit';
import { autopilotDefaults, type AutopilotSettings } from '../leader-duties/autopilot-settings';
import type { RaftServerOptions } from '../server/options';
import { createRaftServer, type RaftServer } from '../server/raft-server';
import { fakeMembership, FakePool, serverMember } from './fake-membership';

export interface TestServerSettings {
  readonly bootstrap?: boolean;
  readonly bootstrapExpect?: number;
  readonly raft?: RaftServerOptions['raft'];
  readonly rpcHoldMs?: number;
  readonly feedHistory?: RaftServerOptions['feedHistory'];
  readonly autopilot?: Partial<AutopilotSettings>;
  readonly certificateAuthority?: RaftServerOptions['certificateAuthority'];
  readonly auditMs?: number;
  readonly onFatal?: (error: Error) => void;
  /** Enables access control, with this token for everything. Nothing else is allowed. */
  readonly initialManagementToken?: string;
  readonly logger?: Logger;
}

/** A real server (LevelDB, gRPC on loopback) that can be restarted with its data and port. */
export class TestServer {
  readonly id: string;
  readonly metrics = new Metrics();
  server: RaftServer | undefined;

  private constructor(
    readonly name: string,
    readonly pool: FakePool,
    readonly dataDir: string,
    public port: number,
    private readonly settings: TestServerSettings,
  ) {
    this.id = `${name}-0000-0000-0000-000000000000`;
  }

  static async create(name: string, pool: FakePool, settings: TestServerSettings): Promise<TestServer> {
    // A port that no other process uses while the server is down.
    const port = await freePort();
    return new TestServer(name, pool, await mkdtemp(join(tmpdir(), 'tribune-test-')), port, settings);
  }

  get state(): StateApi {
    return this.running.state;
  }

  get running(): RaftServer {
    if (!this.server) throw new Error(`${this.name} is not running`);
    return this.server;
  }

  get address(): string {
    return `127.0.0.1:${this.port}`;
  }

  get isLeader(): boolean {
    return this.server?.raftStatus().role === 'leader';
  }

  /** Replaces the server's own port. */
  listenOn(port: number): void {
    this.port = port;
  }

  async start(dataDir = this.dataDir): Promise<this> {
    const server = this.unstarted(dataDir);
    await server.start();
    this.server = server;
    const expect = this.settings.bootstrapExpect ?? 0;
    this.pool.set(serverMember({ name: this.name, id: this.id, rpcPort: this.port, expect }));
    return this;
  }

  unstarted(dataDir = this.dataDir): RaftServer {
    const {
      bootstrap = false,
      bootstrapExpect = 0,
      raft,
      rpcHoldMs,
      feedHistory,
      autopilot,
      certificateAuthority,
      auditMs,
      onFatal,
      initialManagementToken,
      logger = silentLogger,
    } = this.settings;
    return createRaftServer(
      {
        id: this.id,
        nodeName: this.name,
        datacenter: 'dc1',
        rpcAddress: this.address,
        advertiseAddress: '127.0.0.1',
        dataDir,
        bootstrap,
        bootstrapExpect,
        raft: { freeBytesMin: 0, ...raft },
        rpcHoldMs,
        feedHistory,
        certificateAuthority,
        auditMs,
        accessControl:
          initialManagementToken === undefined
            ? undefined
            : { defaultPolicy: 'deny', enableKeyListPolicy: false, initialManagementToken },
        // So that tests do not wait ten seconds until a server becomes a voter.
        autopilot: { ...autopilotDefaults, serverStabilizationMs: 0, ...autopilot },
      },
      {
        security: 'plain',
        membership: fakeMembership(this.pool, this.name),
        clock: systemClock,
        random: systemRandom,
        logger,
        metrics: this.metrics,
        onFatal,
      },
    );
  }

  async stop(): Promise<void> {
    const { server } = this;
    this.server = undefined;
    await server?.stop();
  }

  async remove(): Promise<void> {
    await this.stop();
    await rm(this.dataDir, { recursive: true, force: true });
  }
}

/** Of the commands in tests. */
export const ORIGIN = ownChange('test');

/** Proposes one command and decodes its outcome; `undefined` when it was not applied. */
export async function write(state: StateApi, command: Command, token = ''): Promise<Outcome | undefined> {
  const result = await state.propose(encodeCommand(command), token, ORIGIN);
  return result.kind === 'applied' ? decodeOutcome(result.outcome) : undefined;
}

export function setKey(key: string, value: string): Command {
  return { type: 'kv', operation: { verb: 'set', key: inDefaultTenant(key), value: Buffer.from(value), flags: 0n } };
}

export function proposeKey(state: StateApi, key: string, value: string): Promise<ProposeResult> {
  return state.propose(encodeCommand(setKey(key, value)), '', ORIGIN);
}
