import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { type AgentProcess } from '@tribune/testkit';

/** Simulates slow disks, and power cuts that lose unsynced data. Needs gcc (Linux). */
export class DiskShim {
  private readonly folder = mkdtempSync(join(tmpdir(), 'tribune-shim-'));
  private readonly library = join(this.folder, 'disk-shim.so');

  constructor() {
    const source = resolve(__dirname, '../../src/faults/disk-shim.c');
    execFileSync('gcc', ['-shared', '-fPIC', '-O2', '-o', this.library, source, '-ldl']);
  }

  /** Takes effect at the next start. */
  under(server: AgentProcess): void {
    server.surround({
      LD_PRELOAD: this.library,
      TRIBUNE_SYNCS: this.journal(server),
      TRIBUNE_DELAY: this.delay(server),
    });
  }

  /** Adds this delay to each sync of the server. */
  slow(server: AgentProcess, ms: number): void {
    writeFileSync(this.delay(server), String(ms));
  }

  /** Removes everything that a killed server had not synced, as a power cut does. Returns the number of lost bytes. */
  dropUnsynced(server: AgentProcess): number {
    const synced = this.syncedBytes(server);
    let dropped = 0;
    for (const path of filesUnder(server.dataFolder)) {
      const { ino, size } = statSync(path);
      const kept = Math.min(size, synced.get(ino) ?? 0);
      if (kept < size) truncateSync(path, kept);
      dropped += size - kept;
    }
    return dropped;
  }

  private syncedBytes(server: AgentProcess): ReadonlyMap<number, number> {
    const journal = this.journal(server);
    const lines = existsSync(journal) ? readFileSync(journal, 'utf8').trimEnd().split('\n') : [];
    return new Map(lines.map((line) => line.split(' ').map(Number) as [number, number]));
  }

  private journal(server: AgentProcess): string {
    return join(this.folder, `${server.name}.syncs`);
  }

  private delay(server: AgentProcess): string {
    return join(this.folder, `${server.name}.delay`);
  }
}

function filesUnder(folder: string): string[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath ?? entry.path, entry.name));
}
