import { hostname } from 'node:os';
import type { HttpClient } from '@tribune/agent-client/http-client';
import { printJson } from '@tribune/http-api/exact-json';
import { every, foregroundClock, type Timer } from '@tribune/platform/clock';
import type { ScheduleSettings } from './schedule-settings';

/** While this command runs, it says so three times in this time. */
const ALIVE_TTL_MS = 30_000;
const BEAT_MS = ALIVE_TTL_MS / 3;
/** A late snapshot is no missing one. */
const LATENESS_MS = 60_000;

/**
 * The service with Consul's two checks: one passes as long as this command runs, the other, of the snapshot agent that holds the lock,
 * as long as no snapshot is missing.
 */
export class SnapshotService {
  private readonly id: string;
  private beat: Timer | undefined;

  constructor(
    private readonly client: HttpClient,
    private readonly settings: ScheduleSettings,
  ) {
    this.id = `${settings.service}:${hostname()}`;
  }

  async register(): Promise<void> {
    const { service, deregisterAfter } = this.settings;
    const isKept = /^0[a-z]*$/.test(deregisterAfter);
    const check = {
      CheckID: `${this.id}:alive`,
      Name: 'Consul Snapshot Agent Alive',
      TTL: `${ALIVE_TTL_MS}ms`,
      Status: 'passing',
      ...(!isKept && { DeregisterCriticalServiceAfter: deregisterAfter }),
    };
    await this.client.tell(
      'PUT /v1/agent/service/register',
      {},
      { body: printJson({ ID: this.id, Name: service, Check: check }) },
    );
    // A registration keeps the status that the check had.
    await this.tell('alive', 'pass', 'running');
    this.beat ??= every(
      foregroundClock,
      BEAT_MS,
      () => void this.tell('alive', 'pass', 'running').catch(() => this.register().catch(() => undefined)),
    );
  }

  /** This snapshot agent has the lock. */
  async begin(): Promise<void> {
    const check = {
      ID: `${this.id}:saving`,
      ServiceID: this.id,
      Name: 'Consul Snapshot Agent Saving Snapshots',
      TTL: `${Math.round(this.settings.intervalMs * 1.1 + LATENESS_MS)}ms`,
      Status: 'passing',
    };
    await this.client.tell('PUT /v1/agent/check/register', {}, { body: printJson(check) });
  }

  saved(text: string): Promise<void> {
    return this.tell('saving', 'pass', text);
  }

  failed(reason: string): Promise<void> {
    return this.tell('saving', 'fail', reason);
  }

  /** Another one saves them from now on. */
  async end(): Promise<void> {
    await this.client.tell('PUT /v1/agent/check/deregister/{id}', { id: `${this.id}:saving` });
  }

  async deregister(): Promise<void> {
    this.beat?.cancel();
    await this.client.tell('PUT /v1/agent/service/deregister/{id}', { id: this.id });
  }

  private tell(check: 'alive' | 'saving', state: 'pass' | 'fail', note: string): Promise<void> {
    return this.client.tell(`PUT /v1/agent/check/${state}/{id}`, { id: `${this.id}:${check}`, note });
  }
}
