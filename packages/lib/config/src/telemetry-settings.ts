import type { TelemetryOptions } from '@tribune/telemetry';

/** `telemetry` of the configuration, without what sends metrics. */
export type TelemetrySettings = Omit<TelemetryOptions, 'own'> & {
  /** Processor, memory and disk of the machine. */
  readonly hasHostMetrics: boolean;
  /** From when on the log tells that a certificate expires: how long before. Undefined: never. */
  readonly expiryWarnings: { readonly criticalMs: number; readonly warningMs: number } | undefined;
};

export interface TelemetryConfig {
  readonly telemetry: TelemetrySettings;
  readonly nodeName: string;
  readonly datacenter: string;
}

export function telemetryOptionsOf({ telemetry, nodeName: node, datacenter }: TelemetryConfig): TelemetryOptions {
  const { prefix, hostName, filter, retentionMs } = telemetry;
  return { prefix, hostName, filter, retentionMs, own: { node, datacenter } };
}
