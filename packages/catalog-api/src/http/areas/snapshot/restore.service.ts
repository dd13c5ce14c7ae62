import { randomUUID } from 'node:crypto';
import { Inject, Injectable } from '@nestjs/common';
import { ArchiveError, isConsulArchive, type ArchiveMeta, type ConsulRows } from '@tribune/consul-data';
import { CLUSTER_ID, KEPT_ACCESS_LEVEL, LEVEL_SETTING } from '@tribune/model';
import type { Clock, Logger, MemoryAmount } from '@tribune/platform';
import { HttpError, serverError } from '@tribune/platform/http-error';
import type { StateApi } from '@tribune/protocol';
import { Fence, type Requester } from '@tribune/replica';
import {
  EncodingError,
  frozenTables,
  LeastMemory,
  RESTORE_BELOW_LEVEL,
  RestorePlan,
  viewDeltas,
  type ReadTables,
  type RestoreEffect,
  type View,
} from '@tribune/state-store';
import type { CatalogApiOptions } from '../../../wiring/options';
import { CLOCK, LOGGER, OPTIONS, STATE, VIEW } from '../../../wiring/tokens';
import { RestoreSession } from './restore-session';
import { revisionBeyondAll, savedClusterId } from './restored-revision';
import { Spool } from './spool';
import { consulRows, ownRows, receive, refuseUnsupported, type ReadRows } from './uploaded-backup';

export interface RestoreRequest {
  /** Objects of a Consul snapshot that are not supported are left out. Otherwise such a snapshot is refused. */
  readonly isPartial: boolean;
  readonly restoresAcls: boolean;
  readonly isDryRun: boolean;
}

export interface RestoreReport {
  readonly isOwnBackup: boolean;
  readonly effects: readonly RestoreEffect[];
}

interface Validated extends RestoreReport {
  readonly meta: ArchiveMeta;
  /** The backup's revisions are those of this cluster's log, which no recovery has cut since. */
  readonly isOfThisLog: boolean;
  readonly needs: MemoryAmount;
}

/** Restores snapshot archives. */
@Injectable()
export class RestoreService {
  /** One restore and one dry run can be under way, so that a preview never keeps a restore waiting. */
  private readonly running = new Set<'restored' | 'previewed'>();
  private readonly logger: Logger;

  constructor(
    @Inject(STATE) private readonly state: StateApi,
    @Inject(VIEW) private readonly view: View,
    private readonly fence: Fence,
    @Inject(CLOCK) private readonly clock: Clock,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
    @Inject(LOGGER) logger: Logger,
  ) {
    this.logger = logger.child('snapshot');
  }

  /**
   * The upload is received and validated completely first. Then its rows are replicated through the Raft log, and replace the old
   * state atomically at one revision. The report compares them with the state before that replication.
   */
  async restore(upload: AsyncIterable<Uint8Array>, request: RestoreRequest, by: Requester): Promise<RestoreReport> {
    const action = request.isDryRun ? 'previewed' : 'restored';
    if (this.running.has(action)) throw new HttpError(503, `another snapshot is being ${action}`, { retryAfterS: 5 });
    this.running.add(action);
    let spool: Spool | undefined;
    try {
      spool = await Spool.create(this.options.dataDir);
      await receive(upload, spool);
      await spool.flush();
      let inferred: readonly string[] = [];
      const check = (rows: ConsulRows): void => {
        if (!request.isPartial) refuseUnsupported(rows.unsupported);
        inferred = rows.inferred;
      };
      const readRows = (await isConsulArchive(spool.read())) ? consulRows(spool, check) : ownRows(spool);
      // An outdated view would lack rows that the backup can share.
      await this.fence.pass();
      const backup = await validate(readRows, frozenTables(this.view.tables), request);
      if (request.isDryRun) return backup;
      await this.replace(readRows, backup, request, by);
      if (inferred.length > 0)
        this.logger.warn('tenants were inferred from their objects, and have no ACL defaults', { inferred });
      return backup;
    } finally {
      this.running.delete(action);
      await spool?.close();
    }
  }

  private async replace(
    readRows: ReadRows,
    { meta, needs, isOfThisLog, isOwnBackup }: Validated,
    { restoresAcls }: RestoreRequest,
    by: Requester,
  ): Promise<void> {
    const { state, view, clock, logger } = this;
    const propose = (command: Uint8Array) => state.propose(command, by.token, by.origin);
    const session = new RestoreSession(randomUUID(), propose, view, clock);
    logger.warn('restoring snapshot', { snapshot: meta.ID, index: meta.Index, isOwnBackup, restoresAcls });
    try {
      await session.begin(Math.max(meta.Index, isOfThisLog ? 0 : revisionBeyondAll(clock.wallMs())), needs);
      await readRows((rows) => session.add(rows), 'verified');
      await session.flush();
    } catch (error) {
      await session.abort();
      throw error;
    }
    const revision = await session.commit(restoresAcls);
    logger.warn('snapshot restored', { snapshot: meta.ID, revision });
    await view.atLeast(revision);
  }
}

/** Reads the complete archive and decodes every row, without applying anything. */
async function validate(readRows: ReadRows, present: ReadTables, { restoresAcls }: RestoreRequest): Promise<Validated> {
  const [needs, plan] = [new LeastMemory(), new RestorePlan(present, restoresAcls)];
  let clusterId: string | undefined;
  const meta = await readRows(async (rows) => {
    const deltas = viewDeltas(rows);
    needs.add(deltas, present);
    plan.add(deltas);
    clusterId ??= savedClusterId(deltas);
    // One piece of the file can have a hundred chunks of small rows.
    await new Promise(setImmediate);
  }).catch((error: unknown) => {
    throw error instanceof ArchiveError || error instanceof EncodingError ? serverError(error.message) : error;
  });
  const { isOwnBackup } = plan;
  const isBelowLevel = Number(present.settings.get(LEVEL_SETTING)?.value ?? 0) < KEPT_ACCESS_LEVEL;
  const obstacle = isOwnBackup && isBelowLevel ? RESTORE_BELOW_LEVEL : plan.obstacle;
  if (obstacle !== undefined) throw new HttpError(409, `the snapshot cannot be restored: ${obstacle}`);
  const isOfThisLog = isOwnBackup && clusterId === present.entries.get(CLUSTER_ID.kind, CLUSTER_ID.name)?.value;
  return { meta, needs, isOwnBackup, isOfThisLog, effects: await effectsOf(plan) };
}

async function effectsOf(plan: RestorePlan): Promise<readonly RestoreEffect[]> {
  const steps = plan.effects();
  for (let step = steps.next(); ; step = steps.next()) {
    if (step.done) return step.value;
    await new Promise(setImmediate);
  }
}
