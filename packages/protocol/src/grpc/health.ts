import { status } from '@grpc/grpc-js';
import type { HealthProto, Implementation, Received } from './messages';

type Service = Implementation<HealthProto['Health']>;
type Watcher = Parameters<Service['watch']>[0];
export type ServingStatus = Received<HealthProto['HealthCheckResponse']>['status'];

/** A watch needs no token, and keeps the name for as long as it lasts. */
const NAME_LENGTH_MAX = 256;

/** grpc.health.v1: '' is the whole server. Unknown names are NOT_FOUND in Check, SERVICE_UNKNOWN in Watch. */
export class HealthService {
  private readonly statuses = new Map<string, ServingStatus>([['', 'SERVING']]);
  private readonly watchers = new Map<string, Set<Watcher>>();

  set(service: string, serving: ServingStatus): void {
    if (this.statuses.get(service) === serving) return;
    this.statuses.set(service, serving);
    for (const watcher of this.watchers.get(service) ?? []) watcher.write({ status: serving });
  }

  /** All NOT_SERVING, and the watch streams end: a graceful shutdown must not wait for them. */
  shutdown(): void {
    for (const service of this.statuses.keys()) this.set(service, 'NOT_SERVING');
    for (const set of this.watchers.values()) for (const watcher of set) watcher.end();
    this.watchers.clear();
  }

  implementation(): Service {
    return {
      check: (call, callback) => {
        const serving = this.statuses.get(call.request.service);
        if (serving) callback(null, { status: serving });
        else callback({ code: status.NOT_FOUND, details: `unknown service ${call.request.service}` });
      },
      watch: (call) => {
        const { service } = call.request;
        if (service.length > NAME_LENGTH_MAX)
          return void call.emit('error', { code: status.INVALID_ARGUMENT, details: 'the service name is too long' });
        const watchers = this.watchers.get(service) ?? new Set();
        this.watchers.set(service, watchers.add(call));
        call.write({ status: this.statuses.get(service) ?? 'SERVICE_UNKNOWN' });
        call.on('cancelled', () => {
          watchers.delete(call);
          if (watchers.size === 0) this.watchers.delete(service);
        });
      },
    };
  }
}
