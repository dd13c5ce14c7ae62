import { splitHostPort, usesTls } from '@tribune/platform';
import type { AgentConfig } from '../agent-config';
import { isRepeated, REPEATED_PIECES } from '../schema/pieces';
import type { Report } from '../build/addresses';
import { isLocal, layoutOf } from './layout';

const RANDOM = 'a long random string, the same for all components of';
const NEEDS_ONE_PROCESS = 'needs gossip, raft-core and catalog-api in one process';

/** Checks the settings of a node whose components run apart. */
export function checkLayout(config: AgentConfig, report: Report): void {
  const { here, role, hasFixedAddresses } = layoutOf(config.keys);
  const { token, gatewayToken } = config.pieces;
  if (config.mode === 'client' && config.keys.pieces.run.includes('raft-core'))
    report('pieces.run', "raft-core requires 'server = true'");
  if (config.gatewayFederation && config.keys.layout === 'processes')
    report('connect.enable_mesh_gateway_wan_federation', "requires 'layout = inline'");
  if (role === 'whole') return;
  if (gatewayToken !== '' && gatewayToken === token)
    report('pieces.dns-gateway.token', 'must differ from pieces.token, which grants all permissions');
  if (!hasFixedAddresses) return checkAttachment(config, report);
  const usesState = here.some((name) => name !== 'gossip' && name !== 'dns-gateway');
  if (usesState && config.mode === 'server' && config.accessControl.isEnabled && token === '')
    report('pieces.token', `is required with acl.enabled: ${RANDOM} a server`);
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
  if (keys.layout === 'processes') report('layout', `must be "inline" with ${key}: start each component separately`);
  for (const name of REPEATED_PIECES)
    if (keys.pieces[name].instances !== 1)
      report(`pieces.${name}.instances`, `cannot be used with ${key}: start further programs with -pieces=${name}`);
  if (lacksGatewayFederation(config)) report('connect.enable_mesh_gateway_wan_federation', NEEDS_ONE_PROCESS);
}

/** Names the settings that have no effect because of where the components run. */
export function layoutWarnings(config: AgentConfig): readonly string[] {
  const { here, role, hasFixedAddresses } = layoutOf(config.keys);
  const { token, 'dns-gateway': gateways } = config.keys.pieces;
  if (role === 'whole') return [];
  const warnings: string[] = [];
  if (!hasFixedAddresses && gateways.other_addresses.length > 0)
    warnings.push('pieces.dns-gateway.other_addresses has no effect: the gateways attach to pieces.owner');
  if (config.keys.layout === 'processes' && here.length > 1 && !here.every(isRepeated))
    warnings.push('with pieces.run, layout = "processes" applies only to catalog-api and dns-gateway');
  if (lacksGatewayFederation(config))
    warnings.push(`connect.enable_mesh_gateway_wan_federation has no effect: it ${NEEDS_ONE_PROCESS}`);
  if (role === 'owner' && config.accessControl.isEnabled && token === '')
    warnings.push('without pieces.token, no component can attach to this one, and each needs a data_dir of its own');
  if (role === 'replica' && config.watches.length + config.services.length + config.checks.length > 0)
    warnings.push('watches, services and checks have no effect with pieces.servers: a replica belongs to no node');
  return warnings;
}

const lacksGatewayFederation = ({ gatewayFederation, pieces: { here } }: AgentConfig): boolean =>
  gatewayFederation !== undefined &&
  here.includes('raft-core') &&
  !(here.includes('gossip') && here.includes('catalog-api'));
