import { randomInt } from 'node:crypto';
import { stat } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import type { HttpClient } from '@tribune/agent-client/http-client';
import { LockStore } from '@tribune/agent-client/locks/lock-store';
import { Mutex } from '@tribune/agent-client/locks/mutex';
import { foregroundClock, sleep } from '@tribune/platform';
import { messageOf } from '@tribune/platform/coded-error';
import { withTemporaryPath } from '@tribune/platform/temporary-path';
import { bucketPlace } from '../stores/bucket-store';
import { saveVerified } from '../download';
import type { ScheduleSettings } from './schedule-settings';
import { labelOfFile, type SnapshotRetention } from '../stores/snapshot-retention';
import type { SnapshotService } from './snapshot-service';
import { newSnapshotName, savedAtMs, type SnapshotStore } from '../stores/snapshot-store';

/** The agent may be starting, or the cluster may have no leader. */
const RETRY_MS = 5_000;
/** A failed snapshot is tried again after this time, multiplied by the number of failures in a row. */
const AFTER_FAILURE_MS = 60_000;
const MONITOR_RETRIES = 10;

export interface SnapshotScheduleParts {
  readonly settings: ScheduleSettings;
  readonly client: HttpClient;
  readonly store: SnapshotStore;
  readonly retention: SnapshotRetention;
  readonly log: (line: string) => void;
}

/**
 * Saves one snapshot, checks that it can be read, and deletes the oldest ones. Returns its name.
 *
 * @param sinceMs if the store has a snapshot of this cluster from after this time, that one stands in for the new one
 */
export async function saveSnapshot(
  { settings, client, store, retention }: SnapshotScheduleParts,
  signal?: AbortSignal,
  sinceMs?: number,
): Promise<{ readonly name: string; readonly isNew: boolean }> {
  const name = newSnapshotName();
  const path = join(store.folder, `${name}.unverified.tmp${randomInt(1e9)}`);
  const earlier = await withTemporaryPath(path, async () => {
    await saveVerified(client, path, { pending: true, signal, recipients: settings.recipients });
    const label = await labelOfFile(path);
    const found =
      label && sinceMs !== undefined && (await retention.predecessorOf(label, sinceMs).catch(() => undefined));
    if (found) return found;
    const { size } = await stat(path);
    if (label) retention.note(label, name);
    await store.keep(path, name);
    // Consul lacks this call.
    await client.tell('PUT /v1/snapshot/stored', { size }).catch(() => undefined);
    return undefined;
  });
  if (!earlier) await retention.applyAfter(name);
  return { name: earlier ?? name, isNew: !earlier };
}

/** Returns the place as `snapshot list` and `snapshot restore` take it. The web UI reads it from the check's output. */
const placeOf = ({ s3, bucket, localPath }: ScheduleSettings): string =>
  s3 ? `s3://${s3.bucket}/${s3.prefix}` : bucket ? bucketPlace(bucket) : resolve(localPath);

/** Saves snapshots at intervals, while it holds the lock that all snapshot agents of the datacenter share. */
export class SnapshotSchedule {
  constructor(
    private readonly parts: SnapshotScheduleParts,
    private readonly service: SnapshotService,
  ) {}

  async run(signal: AbortSignal): Promise<void> {
    const { log } = this.parts;
    while (!signal.aborted) {
      try {
        await this.service.register();
        log('[INFO] Waiting to obtain leadership...');
        await this.lead(signal);
      } catch (error) {
        if (!signal.aborted) log(`[ERR] ${messageOf(error)}`);
      }
      await sleep(foregroundClock, RETRY_MS, signal);
    }
    await this.service.deregister().catch(() => undefined);
  }

  private async lead(signal: AbortSignal): Promise<void> {
    const { client, settings, log } = this.parts;
    const options = {
      name: settings.service,
      prefix: '',
      key: settings.lockKey,
      timeoutMs: undefined,
      monitorRetries: MONITOR_RETRIES,
    };
    const lock = new Mutex(client, new LockStore(client, foregroundClock), options);
    if (!(await lock.acquire(signal))) return;
    log('[INFO] Obtained leadership');
    const ending = new AbortController();
    const over = AbortSignal.any([signal, ending.signal]);
    const lost = lock.untilLost(over).then(() => ending.abort());
    try {
      await this.service.begin();
      await this.saveUntil(over, signal);
    } finally {
      ending.abort();
      await lost;
      await this.service.end().catch(() => undefined);
      await lock.release().catch(() => undefined);
      log('[INFO] Gave up leadership');
    }
  }

  /** Returns after too many failures, so that another snapshot agent can try. Only `interrupted` ends a download. */
  private async saveUntil(signal: AbortSignal, interrupted: AbortSignal): Promise<void> {
    const { settings, log } = this.parts;
    for (let failures = 0, isFirst = true; !signal.aborted && failures < settings.maxFailures;) {
      let waitMs: number;
      try {
        waitMs = await this.save(isFirst, interrupted);
        [failures, isFirst] = [0, false];
      } catch (error) {
        if (interrupted.aborted) return;
        failures += 1;
        waitMs = Math.min(settings.intervalMs, AFTER_FAILURE_MS * failures);
        log(`[ERR] Snapshot failed: ${messageOf(error)}`);
        await this.service.failed(messageOf(error)).catch(() => undefined);
      }
      await sleep(foregroundClock, waitMs, signal);
    }
  }

  /** Returns the time until the next snapshot. The first one is dropped if it is not due, because restarts would push out the older ones. */
  private async save(isFirst: boolean, interrupted: AbortSignal): Promise<number> {
    const { settings, log } = this.parts;
    const { name, isNew } = await saveSnapshot(
      this.parts,
      interrupted,
      isFirst ? Date.now() - settings.intervalMs : undefined,
    );
    const waitMs = Math.max(0, settings.intervalMs - (isNew ? 0 : Math.max(0, Date.now() - savedAtMs(name))));
    log(isNew ? `[INFO] Saved snapshot ${name}` : `[INFO] Waiting for the interval after snapshot ${name}`);
    await this.service.saved(
      `saved ${name} in ${placeOf(settings)}, next at ${new Date(Date.now() + waitMs).toISOString()}`,
    );
    return waitMs;
  }
}
