/** Entries of address lists that stand for a search: cloud auto-join (`provider=…`) and commands (`exec=…`). */
import type * as CloudModule from '@tribune/cloud';
import type { AgentConfig } from './agent-config';

/** An agent without such an entry never loads this. */
export const cloud = (): typeof CloudModule => require('@tribune/cloud') as typeof CloudModule;

export const isDiscoveryQuery = (entry: string): boolean => entry.startsWith('exec=') || entry.includes('provider=');

/** Returns an entry as logs and the HTTP API may show it. */
export const shownEntry = (entry: string): string => (isDiscoveryQuery(entry) ? cloud().withoutSecrets(entry) : entry);

export interface DiscoveryFinding {
  readonly key: string;
  readonly message: string;
  /** The entry can never find an address. An agent starts all the same, since its other entries may. */
  readonly isProblem: boolean;
}

export function discoveryFindings({
  joinLan,
  joinWan,
  gatewayFederation,
  autoConfig,
}: AgentConfig): readonly DiscoveryFinding[] {
  const lists = {
    retry_join: joinLan.addresses,
    retry_join_wan: joinWan.addresses,
    primary_gateways: gatewayFederation?.primaryGateways ?? [],
    'auto_config.server_addresses': autoConfig.serverAddresses,
  };
  return Object.entries(lists).flatMap(([key, entries]) =>
    entries.filter(isDiscoveryQuery).flatMap((query) => {
      const { problem, warnings } = cloud().inspectQuery(query);
      const messages = problem === undefined ? warnings : [problem];
      return messages.map((message) => ({ key, message, isProblem: problem !== undefined }));
    }),
  );
}
