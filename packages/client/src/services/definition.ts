import { TribuneError } from '../errors';
import { pathOf } from '../http/request';

/** Asks the instance itself how it is. Exactly one of `http`, `tcp` and `grpc` is set. */
export interface Check {
  /** A path that answers with a status of 200 to 299, such as `/health`. */
  readonly http?: string;
  /** Whether the port accepts connections. */
  readonly tcp?: true;
  /** The service that `grpc.health.v1.Health` is asked about; '' for the whole server. */
  readonly grpc?: string;
  /** Default: 10 s. */
  readonly intervalMs?: number;
  /** Default: 10 s. */
  readonly timeoutMs?: number;
}

export interface ServiceDefinition {
  readonly name: string;
  /** Unique in the datacenter. Default: the name with a random suffix. Whoever registers an id again takes it over. */
  readonly id?: string;
  readonly port: number;
  /** Default: that from which the server sees the connection come, or with `lease: false`, that of the agent. */
  readonly address?: string;
  readonly tags?: readonly string[];
  readonly meta?: Readonly<Record<string, string>>;
  /** Its share of the requests, relative to the other instances. Default: 1. */
  readonly weight?: number;
  readonly checks?: readonly Check[];
}

const PORT_MAX = 65_535;

/** Servers would take these as other values, or could not be asked about the instance later. */
export function checkDefinition({ id = '', port }: ServiceDefinition): void {
  if (!Number.isInteger(port) || port < 0 || port > PORT_MAX)
    throw new TribuneError('INVALID', `port: ${port} is not between 0 and ${PORT_MAX}`);
  pathOf(id);
}

/** A check with its defaults, aimed at its instance. */
export interface AimedCheck {
  readonly http: string | undefined;
  readonly tcp: string | undefined;
  readonly grpc: string | undefined;
  readonly intervalMs: number;
  readonly timeoutMs: number;
}

/** `host` is where the checks find the instance, or '' if the servers know that. */
export function aimedChecks({ checks = [], port }: ServiceDefinition, host: string): AimedCheck[] {
  const target = `${host.includes(':') ? `[${host}]` : host}:${port}`;
  return checks.map(({ http, tcp, grpc, intervalMs = 10_000, timeoutMs = 10_000 }) => ({
    http: http && (host === '' ? http : `http://${target}${http}`),
    tcp: tcp && target,
    grpc: grpc === undefined ? undefined : `${target}/${grpc}`,
    intervalMs,
    timeoutMs,
  }));
}
