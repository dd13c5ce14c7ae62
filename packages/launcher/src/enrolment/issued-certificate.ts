import { parseHostPort, type AgentConfig } from '@tribune/config';
import { joinHostPort, type IssuedCertificate, type Logger, type Startable } from '@tribune/platform';
import { serverOf } from '@tribune/model';
import type { MembershipApi } from '@tribune/protocol';
import { discoverAddresses } from '../host/discovery';
import { CertificateRenewal } from './certificate-renewal';
import { CertificateRequests, type RequestCollaborators } from './certificate-requests';

export interface IssuedCertificateCollaborators extends RequestCollaborators {
  readonly membership: Pick<MembershipApi, 'members'>;
  /** Of the agent. */
  readonly token: () => string;
  readonly use: (issued: IssuedCertificate) => void;
}

/** The certificate of a client agent with `auto_encrypt`. */
export function issuedCertificate(
  config: AgentConfig,
  { membership, token, ...collaborators }: IssuedCertificateCollaborators,
  first?: IssuedCertificate,
): Startable {
  const { dnsNames, ipAddresses } = config.autoEncrypt;
  const options = {
    datacenter: config.datacenter,
    node: config.nodeName,
    partition: config.partition,
    dnsNames,
    ipAddresses,
  };
  const requests = new CertificateRequests({ ...options, tls: config.tls.internalRpc }, collaborators);
  const servers = async (): Promise<readonly string[]> => {
    const known = await liveServers(membership, config.datacenter);
    return known.length > 0 ? known : joinedHosts(config, collaborators.logger);
  };
  return new CertificateRenewal(first, {
    ...collaborators,
    request: (signal, previous) => requests.sign(servers, token(), signal, previous),
  });
}

/** Before gossip runs, there are none. */
async function liveServers(membership: Pick<MembershipApi, 'members'>, datacenter: string): Promise<readonly string[]> {
  const members = await Promise.resolve()
    .then(() => membership.members('lan'))
    .catch(() => []);
  const servers = members.flatMap((member) => (member.status === 'alive' ? [serverOf(member)] : []));
  return servers.flatMap((server) => (server?.datacenter === datacenter ? [server.rpcAddress] : []));
}

/** As in Consul: the hosts of `retry_join`, with the port of server RPC. */
async function joinedHosts({ joinLan, serverRpc: { port } }: AgentConfig, logger: Logger): Promise<readonly string[]> {
  const { addresses } = await discoverAddresses(joinLan.addresses, logger);
  return addresses.flatMap((address) => {
    const host = parseHostPort(address, port)?.host;
    return host === undefined ? [] : [joinHostPort(host, port)];
  });
}
