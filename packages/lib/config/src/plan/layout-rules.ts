import { splitHostPort, usesTls } from '@tribune/platform';
import type { AgentConfig } from '../agent-config';
import { PIECES, REPEATED_PIECES, type PieceName } from '../schema/pieces';
import type { Report } from '../build/addresses';
import { isLocal, layoutOf } from './layout';

const RANDOM = 'a long random string, the same for all components of';
const NEEDS_ONE_PROCESS = 'needs gossip, raft-core and catalog-api in one process';

/** Checks the settings of a node whose components run apart. */
export function checkLayout(config: AgentConfig, report: Report): void {
  const { role, owners } = layoutOf(config.keys);
  const { token, gatewayToken } = config.pieces;
  if (config.mode === 'client' && config.keys.pieces.run.includes('raft-core'))
    report('pieces.run', "raft-core requires 'server = true'");
  if (config.gatewayFederation && config.keys.layout === 'processes')
    report('connect.enable_mesh_gateway_wan_federation', "requires 'layout = inline'");
  if (config.keys.pieces['dns-gateway'].other_addresses.length > 0)
    report(
      'pieces.dns-gateway.other_addresses',
      'was removed: every gateway attaches to pieces.owner, so delete this key',
    );
  if (role !== 'gateway' && config.keys.pieces['catalog-api'].server_name !== '')
    report('pieces.catalog-api.server_name', 'is only for a DNS gateway without pieces.owner');
  if (role !== 'whole') checkSingleProcess(config, report);
  if (owners.length === 0) return checkWithoutOwner(config, report);
  if (gatewayToken !== '' && gatewayToken === token)
    report('pieces.dns-gateway.token', 'must differ from pieces.token, which grants all permissions');
  checkAttachment(config, report);
}

function checkWithoutOwner({ keys }: AgentConfig, report: Report): void {
  const { role } = layoutOf(keys);
  const isFixed = (name: PieceName): boolean =>
    keys.pieces[name].address !== '' && (role !== 'gateway' || name !== 'catalog-api');
  const owner = keys.server ? 'raft-core' : 'the one component with a data_dir';
  const remedy = `set it to the address of ${owner}, and pieces.token to a long random string`;
  if (PIECES.some(isFixed))
    report(
      'pieces.owner',
      `replaces the fixed addresses of the components: ${remedy}. If they have volumes, first move those to the owner, as the upgrade guide shows`,
    );
  else if (role === 'component') report('pieces.owner', `is required for a component that runs separately: ${remedy}`);
}

/** A separate program starts no others. */
function checkSingleProcess({ keys }: AgentConfig, report: Report): void {
  if (keys.layout === 'processes')
    report('layout', 'must be "inline" for separate programs: start each component separately');
  for (const name of REPEATED_PIECES)
    if (keys.pieces[name].instances !== 1)
      report(
        `pieces.${name}.instances`,
        `cannot be used for separate programs: start further ones with -pieces=${name}`,
      );
}

function checkAttachment(config: AgentConfig, report: Report): void {
  const { keys, mode, tls, pieces } = config;
  const { here, role, owners } = layoutOf(keys);
  const { token, gatewayToken } = pieces;
  const key = keys.pieces.servers.length > 0 ? 'pieces.servers' : 'pieces.owner';
  const isOnlyGateway = role !== 'owner' && here.join() === 'dns-gateway';
  if (token === '' && !(isOnlyGateway && gatewayToken !== ''))
    report(isOnlyGateway ? 'pieces.dns-gateway.token' : 'pieces.token', `is required with ${key}: ${RANDOM} a node`);
  if (!/^[ -~]*$/.test(token + gatewayToken)) report('pieces.token', 'must be one line of ASCII characters');
  if (key === 'pieces.servers' && (role !== 'replica' || mode !== 'server' || keys.pieces.owner !== ''))
    report(key, "is only for catalog-api and dns-gateway, with 'server = true' and without pieces.owner");
  if (owners.some((address) => ['0.0.0.0', '::'].includes(splitHostPort(address)?.host ?? '')))
    report(key, 'must be an address that the other components can connect to');
  if (mode === 'client' && usesTls(tls.internalRpc) && !isLocal(owners[0]!))
    report(key, 'must be on loopback or a Unix socket on a client agent with TLS: let its containers share a network');
  if (lacksGatewayFederation(config)) report('connect.enable_mesh_gateway_wan_federation', NEEDS_ONE_PROCESS);
}

/** Names the settings that have no effect because of where the components run. */
export function layoutWarnings({ pieces, watches, services, checks }: AgentConfig): readonly string[] {
  return pieces.node.isReplica && watches.length + services.length + checks.length > 0
    ? ['watches, services and checks have no effect with pieces.servers: a replica belongs to no node']
    : [];
}

const lacksGatewayFederation = ({ gatewayFederation, pieces: { here } }: AgentConfig): boolean =>
  gatewayFederation !== undefined &&
  here.includes('raft-core') &&
  !(here.includes('gossip') && here.includes('catalog-api'));
