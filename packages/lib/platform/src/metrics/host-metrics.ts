import { readFileSync, statfsSync } from 'node:fs';
import { cpus, freemem, totalmem, uptime, type CpuInfo } from 'node:os';
import type { Metrics } from './metrics';

type Times = CpuInfo['times'];

/** Memory and processors of the machine, and the disk with `path` if there is one. */
export function hostMetrics(metrics: Metrics, path: string | undefined): void {
  metrics.computed('tribune_host_uptime_seconds', 'Time since the machine was started', uptime);
  metrics.computed('tribune_host_memory', 'Memory of the machine, in bytes and percent', memory, ['kind']);
  let before: readonly Times[] = [];
  const processors = () => {
    const now = cpus().map(({ times }) => times);
    const shares = now.flatMap((times, at) =>
      sharesOf(times, before[at]).map(([state, share]) => [{ cpu: `cpu${at}`, state }, share] as const),
    );
    before = now;
    return shares;
  };
  metrics.computed('tribune_host_cpu_percent', 'Usage of each CPU core since the last reading', processors, [
    'cpu',
    'state',
  ]);
  if (path !== undefined)
    metrics.computed('tribune_host_disk', 'The disk with the data, in bytes and percent', () => disk(path), [
      'path',
      'kind',
    ]);
}

const percent = (part: number, whole: number): number => (whole === 0 ? 0 : (part / whole) * 100);

function memory() {
  const [total, free] = [totalmem(), freemem()];
  const available = memAvailable() ?? free;
  const used = total - available;
  const counts = { total, free, available, used, used_percent: percent(used, total) };
  return Object.entries(counts).map(([kind, value]) => [{ kind }, value] as const);
}

/** Linux only: includes memory that is used by caches. */
function memAvailable(): number | undefined {
  try {
    const match = /^MemAvailable:\s+(\d+) kB$/m.exec(readFileSync('/proc/meminfo', 'utf8'));
    return match ? Number(match[1]) * 1024 : undefined;
  } catch {
    return undefined;
  }
}

function sharesOf(now: Times, before: Times | undefined): readonly (readonly [string, number])[] {
  const since = (state: keyof Times): number => now[state] - (before?.[state] ?? 0);
  const all = since('user') + since('nice') + since('sys') + since('idle') + since('irq');
  const shares = { total: all - since('idle'), user: since('user'), system: since('sys'), idle: since('idle') };
  return Object.entries(shares).map(([state, spent]) => [state, percent(spent, all)]);
}

function disk(path: string) {
  const { bsize, blocks, bfree, bavail, files, ffree } = statfsSync(path);
  const [used, available] = [(blocks - bfree) * bsize, bavail * bsize];
  const counts = {
    ...{ size: blocks * bsize, used, available },
    ...{ used_percent: percent(used, used + available), inodes_percent: percent(files - ffree, files) },
  };
  return Object.entries(counts).map(([kind, value]) => [{ path, kind }, value] as const);
}
