import type { Socket } from 'node:net';
import { addressProblem, dialErrorText, messageOf, splitHostPort } from '@tribune/platform';
import { RpcStatus } from '@tribune/protocol';
import type { Observation } from '../../core/check-state';
import { truncateHead } from '../../core/output';
import { Attempt } from '../connection/attempt';
import { dial, dialTls, tlsOptionsOf, type TlsChoices } from '../connection/dial';
import { CLOSED } from '../connection/http2-session';
import { critical, passing, withLocalHost, type Probe } from '../probe';
import { callHealth } from './health-call';

export interface GrpcProbeOptions extends TlsChoices {
  /** `host:port`, or `host:port/service`. */
  readonly target: string;
  /** @default the `host:port` of the target */
  readonly authority?: string | undefined;
  readonly useTls: boolean;
  readonly timeoutMs: number;
  /** So many bytes of an error's message are stored. */
  readonly outputBytesMax: number;
}

/** Calls `grpc.health.v1.Health/Check`; only SERVING is passing. Each run connects anew, because an old connection proves nothing. */
export function grpcProbe(options: GrpcProbeOptions): Probe {
  const { target, useTls, timeoutMs } = options;
  const [named = '', ...path] = withLocalHost(target).split('/');
  const address = splitHostPort(named) ?? splitHostPort(`${named}:443`);
  const call = { service: path.join('/'), authority: options.authority ?? named, useTls, timeoutMs };
  return {
    async run(signal) {
      if (!address) return failed(RpcStatus.UNAVAILABLE, dialing(addressProblem('tcp', named)!));
      const attempt = new Attempt(signal, timeoutMs);
      let socket: Socket | undefined;
      try {
        socket = await (useTls
          ? dialTls(attempt, address, { ...tlsOptionsOf(options, address.host), ALPNProtocols: ['h2'] })
          : dial(attempt, address));
        const outcome = await callHealth(attempt, socket, call);
        if ('code' in outcome) return failed(outcome.code, truncateHead(outcome.details, options.outputBytesMax));
        if (outcome.serving === 'SERVING') return passing(`gRPC check ${target}: success`);
        return critical(`gRPC ${target} serving status: ${outcome.serving}`);
      } catch (thrown) {
        if (attempt.isOverdue) return failed(RpcStatus.DEADLINE_EXCEEDED, messageOf(thrown));
        return failed(RpcStatus.UNAVAILABLE, reasonOf(thrown, named, socket !== undefined));
      } finally {
        attempt.end();
      }
    },
  };
}

/** These are the texts of grpc-go. They must not change from run to run, because each change is written to the catalog. */
function reasonOf(thrown: unknown, address: string, wasConnected: boolean): string {
  const { code = '' } = thrown as NodeJS.ErrnoException;
  const text = dialErrorText('tcp', address, thrown);
  const isOfSystem = /^E(?!RR_)/.test(code);
  // With TLS 1.3, a server refuses the client's certificate after the handshake.
  if (wasConnected ? code.startsWith('ERR_SSL_') : !isOfSystem)
    return transport(`authentication handshake failed: ${text}`);
  if (!wasConnected) return dialing(text);
  return code === 'ERR_HTTP2_STREAM_ERROR' ? messageOf(thrown) : CLOSED.message;
}

const transport = (failure: string): string => `connection error: desc = "transport: ${failure}"`;
const dialing = (failure: string): string => transport(`Error while dialing ${failure}`);

const failed = (code: RpcStatus, reason: string): Observation =>
  critical(`rpc error: code = ${goCode(code)} desc = ${reason}`);

/** `DEADLINE_EXCEEDED` → `DeadlineExceeded`. */
function goCode(code: RpcStatus): string {
  const name = RpcStatus[code] ?? 'UNKNOWN';
  return name.toLowerCase().replace(/(^|_)([a-z])/g, (_all, _bar, letter: string) => letter.toUpperCase());
}
