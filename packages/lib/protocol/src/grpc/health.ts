import { status } from '@grpc/grpc-js';
import { systemClock, type Timer } from '@tribune/platform';
import type { HealthProto, Implementation, Received } from './messages';

type Service = Implementation<HealthProto['Health']>;
type Watcher = Parameters<Service['watch']>[0];
export type ServingStatus = Received<HealthProto['HealthCheckResponse']>['status'];

/** A watch needs no token, and keeps the name for as long as it lasts. */
const NAME_LENGTH_MAX = 256;

const POLL_MS = 1_000;
/** A probe usually gives up after a second. */
const FIRST_PATIENCE_MS = 500;
/** A balancer must not drop all agents during an election, which their calls would outlast. */
const WATCH_PATIENCE_MS = 3_000;

/** Resolves with whether a service can serve calls. It may wait `patienceMs` for that, and never rejects. */
export type HealthProbe = (service: string, patienceMs: number) => Promise<boolean>;

/** grpc.health.v1: '' is the whole server. Unknown names are NOT_FOUND in Check, SERVICE_UNKNOWN in Watch. */
export class HealthService {
  private readonly statuses = new Map<string, ServingStatus>([['', 'SERVING']]);
  private readonly watchers = new Map<string, Set<Watcher>>();
  private probe: HealthProbe | undefined;
  private timer: Timer | undefined;

  /** Takes the statuses from a probe, which runs only while somebody asks or watches. */
  follow(probe: HealthProbe): void {
    this.probe = probe;
  }

  set(service: string, serving: ServingStatus): void {
    if (this.statuses.get(service) === serving) return;
    this.statuses.set(service, serving);
    for (const watcher of this.watchers.get(service) ?? []) watcher.write({ status: serving });
  }

  /** All NOT_SERVING, and the watch streams end: a graceful shutdown must not wait for them. */
  shutdown(): void {
    this.probe = undefined;
    this.timer?.cancel();
    for (const service of this.statuses.keys()) this.set(service, 'NOT_SERVING');
    for (const set of this.watchers.values()) for (const watcher of set) watcher.end();
    this.watchers.clear();
  }

  implementation(): Service {
    return {
      check: ({ request: { service } }, callback) =>
        this.whenCurrent(service, () => {
          const serving = this.statuses.get(service);
          if (serving) callback(null, { status: serving });
          else callback({ code: status.NOT_FOUND, details: `unknown service ${service}` });
        }),
      watch: (call) => {
        const { service } = call.request;
        if (service.length > NAME_LENGTH_MAX)
          return void call.emit('error', { code: status.INVALID_ARGUMENT, details: 'the service name is too long' });
        this.whenCurrent(service, () => this.addWatcher(service, call));
      },
    };
  }

  /** The status of a service with watchers is polled already. */
  private whenCurrent(service: string, respond: () => void): void {
    if (!this.probe || this.watchers.has(service)) respond();
    else void this.refresh(service, FIRST_PATIENCE_MS).then(respond);
  }

  private addWatcher(service: string, call: Watcher): void {
    if (call.cancelled) return;
    const watchers = this.watchers.get(service) ?? new Set();
    this.watchers.set(service, watchers.add(call));
    call.write({ status: this.statuses.get(service) ?? 'SERVICE_UNKNOWN' });
    call.on('cancelled', () => {
      watchers.delete(call);
      if (watchers.size === 0) this.watchers.delete(service);
    });
    this.schedule();
  }

  private schedule(): void {
    if (this.probe && this.watchers.size > 0) this.timer ??= systemClock.setTimer(POLL_MS, () => void this.poll());
  }

  private async poll(): Promise<void> {
    const watched = [...this.statuses.keys()].filter((service) => this.watchers.has(service));
    await Promise.all(watched.map((service) => this.refresh(service, WATCH_PATIENCE_MS)));
    this.timer = undefined;
    this.schedule();
  }

  private async refresh(service: string, patienceMs: number): Promise<void> {
    if (!this.statuses.has(service)) return;
    const canServe = await this.probe?.(service, patienceMs);
    if (this.probe) this.set(service, canServe ? 'SERVING' : 'NOT_SERVING');
  }
}
