import { status, type Client, type ServiceError } from '@grpc/grpc-js';
import { callUnary, openClient } from './channel';
import type { Ask, HealthProto } from './messages';
import { ProbeCredentials, type ProbeConnection } from './probe-credentials';

export interface HealthProbeSettings extends ProbeConnection {
  /** `host:port` */
  readonly address: string;
  readonly authority: string;
}

/** A response has two bytes. */
const RESPONSE_BYTES_MAX = 64 << 10;

export type HealthProbeResult =
  | { readonly kind: 'answered'; readonly status: string }
  /** `code` as Go prints it (`DeadlineExceeded`). */
  | { readonly kind: 'failed'; readonly code: string; readonly details: string };

/** A grpc.health.v1 client for health checks of user services. */
export interface HealthProbeClient {
  check(service: string, timeoutMs: number): Promise<HealthProbeResult>;
  close(): void;
}

export function openHealthProbe(settings: HealthProbeSettings): HealthProbeClient {
  const client: Client = openClient('grpc.health.v1.Health', {
    address: settings.address,
    authority: settings.authority,
    security: new ProbeCredentials(settings),
    messageBytesMax: RESPONSE_BYTES_MAX,
    options: { 'grpc.enable_retries': 0 },
  });
  const ask: Ask<HealthProto['Health'], [timeoutMs: number]> = (method, request, timeoutMs) =>
    callUnary(client, method, request, timeoutMs);
  return {
    async check(service, timeoutMs) {
      try {
        const answer = await ask('check', { service }, timeoutMs);
        return { kind: 'answered', status: String(answer.status) };
      } catch (thrown) {
        const { code, details } = thrown as ServiceError;
        return { kind: 'failed', code: goCode(code), details };
      }
    },
    // grpc-js resolves an IP address in the next tick, and would then connect for good, although the channel is closed.
    close: () => process.nextTick(() => client.close()),
  };
}

/** `DEADLINE_EXCEEDED` → `DeadlineExceeded`. */
function goCode(code: number): string {
  const name = status[code] ?? 'UNKNOWN';
  return name.toLowerCase().replace(/(^|_)([a-z])/g, (_all, _bar, letter: string) => letter.toUpperCase());
}
