import { existsSync, readdirSync, readFileSync } from 'node:fs';
import type { Metrics } from './metrics';

const SELF = '/proc/self';

/** Registers the `process_*` metrics that every Prometheus client library exports, and that dashboards for Consul use. */
export function standardProcessMetrics(metrics: Metrics): void {
  const startSeconds = Math.round(performance.timeOrigin / 1000);
  metrics.computed('process_start_time_seconds', 'Start of the process, since the Unix epoch', () => startSeconds);
  metrics.computed('process_resident_memory_bytes', 'Resident memory', () => process.memoryUsage.rss());
  metrics.totals('process_cpu_seconds_total', 'User and system CPU time', () => [[{}, cpuSeconds()]], []);
  if (!existsSync(SELF)) return;
  const linux = (name: string, help: string, read: () => number): void => metrics.computed(name, help, orNaN(read));
  linux('process_open_fds', 'Open file descriptors', () => readdirSync(`${SELF}/fd`).length - 1);
  linux('process_max_fds', 'Limit of open file descriptors', () => numberAfter('Max open files', 'limits'));
  linux('process_virtual_memory_bytes', 'Virtual memory', () => numberAfter('VmSize:', 'status') * 1024);
  linux('process_virtual_memory_max_bytes', 'Limit of virtual memory', () =>
    numberAfter('Max address space', 'limits'),
  );
}

function cpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

function numberAfter(label: string, file: string): number {
  const [, value] = new RegExp(`^${label}\\s+(\\w+)`, 'm').exec(readFileSync(`${SELF}/${file}`, 'utf8')) ?? [];
  return value === 'unlimited' ? Infinity : Number(value);
}

/** A process without free file descriptors cannot read these files, and must still serve its other metrics. */
const orNaN = (read: () => number) => (): number => {
  try {
    return read();
  } catch {
    return NaN;
  }
};
