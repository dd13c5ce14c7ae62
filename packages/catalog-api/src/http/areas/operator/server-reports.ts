import { Inject, Injectable } from '@nestjs/common';
import type { Security } from '@tribune/platform';
import { Coalesced, statsOfServer, type RaftServerInfo, type StateApi } from '@tribune/protocol';
import type { CatalogApiOptions } from '../../../wiring/options';
import { OPTIONS, SERVER_SECURITY, STATE } from '../../../wiring/tokens';

type Stats = Awaited<ReturnType<StateApi['stats']>>;

/** A Raft server, and what it says of itself; `stats` is undefined if it does not answer. */
export interface ServerReport {
  readonly server: RaftServerInfo;
  readonly stats: Stats | undefined;
}

/** A server without an answer after this time is taken for one that does not answer. Milliseconds. */
const LIMIT_MS = 2_000;

/** Asks every Raft server for its log and its disk, which only the server itself knows. Requests at the same time share the answers. */
@Injectable()
export class ServerReports {
  private readonly asked = new Coalesced(() => this.ask());

  constructor(
    @Inject(STATE) private readonly state: StateApi,
    @Inject(SERVER_SECURITY) private readonly security: Security,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
  ) {}

  all(): Promise<readonly ServerReport[]> {
    return this.asked.get();
  }

  private async ask(): Promise<readonly ServerReport[]> {
    const { servers } = await this.state.raftConfiguration();
    return Promise.all(
      servers.map(async (server) => ({ server, stats: await this.statsOf(server).catch(() => undefined) })),
    );
  }

  private statsOf({ id, address }: RaftServerInfo): Promise<Stats> {
    return id === this.options.nodeId ? this.state.stats() : statsOfServer(address, this.security, LIMIT_MS);
  }
}
