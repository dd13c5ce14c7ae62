import { aclOf, FREQUENT_SNAPSHOTS, GOSSIP_KEY, roleSettingsOf } from '@tribune/testkit';

export { agentTokenOf, NAMESPACE, secretOf, TOKENS } from '@tribune/testkit';

export const PORTS = { http: 8500, grpc: 8502, dns: 8600, application: 8080, docker: 2375 } as const;
export const APPLICATIONS_ADDRESS = '10.0.9.1';
export const DATA_DIR = '/var/lib/tribune';

/** Each agent has an instance of this service, with an HTTP check and a sidecar proxy whose upstream is `web`. */
export const LOCAL_SERVICE = 'local';

export interface AgentPlace {
  readonly name: string;
  readonly address: string;
  readonly isServer: boolean;
}

/** The configuration file of an agent. Whatever it does not name has its production default. */
export function settingsOf(places: readonly AgentPlace[], place: number): object {
  const { name, address, isServer } = places[place]!;
  const servers = places.filter((one) => one.isServer).map((one) => one.address);
  return {
    ...{ node_name: name, data_dir: DATA_DIR, bind_addr: address, client_addr: '0.0.0.0' },
    ...roleSettingsOf(isServer, servers),
    ...(isServer && FREQUENT_SNAPSHOTS),
    encrypt: GOSSIP_KEY,
    ports: { grpc: PORTS.grpc },
    acl: aclOf(isServer, place),
  };
}
