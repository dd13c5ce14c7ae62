import type { Client } from '@grpc/grpc-js';
import { type Tenant } from '@tribune/tenancy';
import type { Sender } from '../api/origin';
import { ApiCaller } from '../grpc/api-unary';
import { type ChannelSettings } from '../grpc/channel';

export interface ApiClientSettings extends ChannelSettings {
  /** Timeout of a unary call. @default 10 s */
  readonly timeoutMs?: number;
  /** The access token of each call. @default none */
  readonly token?: () => string;
  /** For whom another agent is asked. @default this process itself */
  readonly sender?: Sender;
  /** The parts of a tenant that an application has named. With it, the names in requests are local ones. */
  readonly tenant?: Partial<Tenant>;
}

/** Returns a caller whose calls name a tenant. */
export function callerIn<Service>(
  stub: Client,
  settings: ApiClientSettings,
  named = settings.tenant,
): ApiCaller<Service> {
  const { timeoutMs = 10_000, token, sender } = settings;
  return new ApiCaller(stub, timeoutMs, token, sender, named);
}
