import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { formatGoDuration } from '@tribune/http-api';
import { CodedError, messageOf, type Clock, type Logger, type Startable } from '@tribune/platform';
import type * as RaftModule from '@tribune/raft-core';
import { renameFileSync } from '@tribune/platform/system';

class ServerTooOldError extends CodedError<{ code: 'SERVER_OFFLINE_TOO_LONG' }> {}

const WRITE_MS = 3_600_000;

/**
 * Remembers when this server was last running. After a long time the others may have removed it and forgotten what it
 * missed, so it must not come back with its old data by accident (Consul's `server_rejoin_age_max`).
 */
export class LastSeen implements Startable {
  private readonly path: string;
  private timer: { cancel(): void } | undefined;

  constructor(
    private readonly dataPath: string,
    private readonly ports: { readonly clock: Clock; readonly logger: Logger },
  ) {
    this.path = join(dataPath, 'server_metadata.json');
  }

  /** Throws when the server was off for longer than `ageMaxMs`, unless it was the only voter: then nobody has gone on without it. */
  check(ageMaxMs: number, wasSoleVoter = (): boolean => this.wasSoleVoter()): void {
    const atS = this.read();
    if (atS === undefined || this.ports.clock.wallMs() - atS * 1000 <= ageMaxMs || wasSoleVoter()) return;
    throw new ServerTooOldError(
      { code: 'SERVER_OFFLINE_TOO_LONG' },
      'refusing to rejoin cluster because server has been offline for more than the configured server_rejoin_age_max ' +
        `(${formatGoDuration(ageMaxMs * 1e6)}) - if other servers have kept the cluster running, replace this one; ` +
        'if they were off, too, keep the data and raise server_rejoin_age_max',
    );
  }

  async start(): Promise<void> {
    this.write();
    this.timer = this.ports.clock.setTimer(WRITE_MS, () => void this.start());
  }

  async stop(): Promise<void> {
    if (!this.timer) return;
    this.timer.cancel();
    this.timer = undefined;
    this.write();
  }

  private wasSoleVoter(): boolean {
    return (require('@tribune/raft-core') as typeof RaftModule).wasSoleVoter(this.dataPath);
  }

  private read(): number | undefined {
    try {
      const { last_seen_unix: atS } = JSON.parse(readFileSync(this.path, 'utf8')) as { last_seen_unix?: unknown };
      return typeof atS === 'number' ? atS : undefined;
    } catch (error) {
      const isNew = (error as NodeJS.ErrnoException).code === 'ENOENT';
      if (!isNew) this.ports.logger.warn('error reading server metadata', { reason: messageOf(error) });
      return undefined;
    }
  }

  private write(): void {
    try {
      const text = JSON.stringify({ last_seen_unix: Math.floor(this.ports.clock.wallMs() / 1000) });
      writeFileSync(`${this.path}.tmp`, text, { mode: 0o600 });
      renameFileSync(`${this.path}.tmp`, this.path);
    } catch (error) {
      this.ports.logger.error('failed to write server metadata', { reason: messageOf(error) });
    }
  }
}
