import { readFileSync } from 'node:fs';
import { networkInterfaces } from 'node:os';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { AgentConfig } from '@tribune/config';
import { fileErrorText, replacePrivateFile, type Logger } from '@tribune/platform';

const FILE = 'last-start.json';

/** How an agent could be reached at its last start. Versions up to 0.3.0 have not recorded that. */
export interface LastStart {
  readonly lan?: string;
  readonly wan?: string;
  readonly ipv6?: readonly string[];
}

export function lastStartIn(dataDir: string): LastStart | undefined {
  try {
    const { lan, wan, ipv6 } = JSON.parse(readFileSync(join(dataDir, FILE), 'utf8')) as LastStart;
    return { lan, wan, ipv6: Array.isArray(ipv6) ? ipv6 : [] };
  } catch {
    return undefined;
  }
}

/** Names the listeners that accept IPv6 clients although their address is `0.0.0.0`, such as `http:8500`. */
export function dualStackListeners(config: AgentConfig): readonly string[] {
  const { http, https, grpc, grpcTls, dns, serfLan, serfWan, serverRpc, mode } = config;
  const ofServer = mode === 'server' ? { server: [serverRpc], serf_wan: serfWan ? [serfWan] : [] } : undefined;
  const all = { http, https, grpc, grpc_tls: grpcTls, dns, serf_lan: [serfLan], ...ofServer };
  return Object.entries(all).flatMap(([name, addresses]) =>
    addresses.flatMap((one) => ('host' in one && one.host === '0.0.0.0' ? [`${name}:${one.port}`] : [])),
  );
}

function hasIpv6(): boolean {
  try {
    return Object.values(networkInterfaces()).some((addresses) => addresses?.some(({ family }) => family === 'IPv6'));
  } catch {
    // A sandbox can forbid listing the interfaces.
    return true;
  }
}

/**
 * Records this start, and logs the listeners that are not known to have accepted IPv6 clients before.
 * The process that runs `gossip` does that for the whole node, because it knows the node's addresses.
 */
export function recordStart(config: AgentConfig, hasRunBefore: boolean, logger: Logger): void {
  if (!config.pieces.here.includes('gossip')) return;
  const dataDir = config.isDev ? '' : config.keys.data_dir;
  const before = dataDir === '' ? undefined : lastStartIn(dataDir);
  const listeners = dualStackListeners(config);
  const ipv6 = listeners.length > 0 && hasIpv6() ? listeners : [];
  const added = ipv6.filter((one) => !before?.ipv6?.includes(one));
  if (added.length > 0)
    logger[hasRunBefore ? 'warn' : 'info'](
      '0.0.0.0 also accepts IPv6 clients, unlike before version 0.3.0: make sure that your firewall covers IPv6',
      { listeners: added.join(' ') },
    );
  const now = { lan: config.advertiseHost, wan: config.advertiseWanHost, ipv6 };
  if (dataDir === '' || isDeepStrictEqual(before, now)) return;
  const path = join(dataDir, FILE);
  try {
    replacePrivateFile(path, JSON.stringify(now));
  } catch (error) {
    logger.warn('cannot record this start', { reason: fileErrorText('write', path, error) });
  }
}
