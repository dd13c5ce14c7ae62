import { joinHostPort } from '@tribune/platform';
import type { AccessLogs, Binding } from '@tribune/mesh';
import { socketAddress, type Message } from '../message';
import { listenerLog } from './access-log';

export interface ListenerOptions {
  readonly name: string;
  readonly binding: Binding;
  readonly direction?: 'INBOUND' | 'OUTBOUND';
  readonly accessLogs: AccessLogs;
  /** `exact_balance`: all threads get the same number of connections. */
  readonly balance?: string;
  readonly filterChains: readonly Message[];
}

export const listener = ({
  name,
  binding,
  direction,
  accessLogs,
  balance,
  filterChains,
}: ListenerOptions): Message => ({
  ...('port' in binding
    ? {
        name: `${name}:${joinHostPort(binding.address, binding.port)}`,
        address: socketAddress(binding.address, binding.port),
      }
    : { name: `${name}:${binding.socketPath}`, address: pipe(binding.socketPath, binding.socketMode) }),
  trafficDirection: direction,
  accessLog: listenerLog(accessLogs),
  connectionBalanceConfig: balance === 'exact_balance' ? { exactBalance: {} } : undefined,
  filterChains,
});

/** The mode is octal when it starts with 0, as in `0644`. */
const pipe = (path: string, mode: string): Message => ({
  pipe: { path, mode: parseInt(mode, mode.startsWith('0') ? 8 : 10) || undefined },
});
