import { discoverAddresses, parseHostPort, type AgentConfig } from '@tribune/config';
import { joinHostPort, messageOf, type IssuedCertificate, type Logger } from '@tribune/platform';
import { serverOf } from '@tribune/model';
import type { CertificateRequest, EnrolmentApi, EnrolmentCertificate, MembershipApi } from '@tribune/protocol';
import { savedClusters } from './cluster-file';
import type { ReceivedConfig } from './received-config';
import { introToken, keepReceived } from './auto-config';
import { CertificateRenewal } from './certificate-renewal';
import { CertificateRequests, type RequestCollaborators } from './certificate-requests';
import { KeptCertificate } from './kept-certificate';
import { TrustedFile } from './trusted-file';

export interface IssuedCertificateCollaborators extends RequestCollaborators {
  readonly membership: Pick<MembershipApi, 'members'>;
  /** Of the agent. */
  readonly token: () => string;
  readonly use: (issued: IssuedCertificate) => void;
  /** With `auto_config`: the agent has enrolled again, so it has a new token, too. */
  readonly received: (received: ReceivedConfig) => void;
}

interface Renewed {
  readonly certificate: EnrolmentCertificate;
  readonly settings?: string;
}

/** The certificate of a client agent with `auto_encrypt` or `auto_config`. */
export function issuedCertificate(
  config: AgentConfig,
  { membership, token, received, ...collaborators }: IssuedCertificateCollaborators,
  first?: IssuedCertificate,
): CertificateRenewal {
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
    const known = await liveServers(membership, config);
    return known.length > 0 ? known : joinedHosts(config, collaborators.logger);
  };
  const call = (api: EnrolmentApi, request: CertificateRequest, hasCertificate: boolean): Promise<Renewed> => {
    const signed = api.sign(request, token()).then((certificate) => ({ certificate }));
    if (hasCertificate || !config.autoConfig.isEnabled) return signed;
    return signed.catch(() => api.configure(introToken(config), request));
  };
  const { data_dir: dataPath } = config.keys;
  // The file of `auto_config` has its certificate.
  const isKept = dataPath !== '' && !config.autoConfig.isEnabled;
  const file = isKept ? new KeptCertificate(dataPath, options, collaborators.logger) : undefined;
  const trusted = config.keys.cluster_ca ? new TrustedFile(dataPath, collaborators.logger) : undefined;
  const last = file?.read();
  // After a forced rotation, the operator replaces the trusted certificates, and the former ones must not return.
  const kept = last && (trusted?.has(last.authorities) ?? true) ? last : undefined;
  return new CertificateRenewal(first ?? kept, {
    ...collaborators,
    // Each start gets a new certificate, but does not wait for it.
    isObsolete: (issued) => issued === kept,
    async request(signal, previous) {
      const {
        issued,
        answer: { settings },
      } = await requests.ask(servers, signal, call, previous);
      trusted?.write(issued.authorities);
      file?.write(issued);
      if (settings === undefined) return issued;
      keep(config, { settings, issued }, collaborators.logger);
      received({ settings, issued });
      return issued;
    },
  });
}

/** A running agent can use what it has received, even if its disk is full. */
function keep(config: AgentConfig, received: ReceivedConfig, logger: Logger): void {
  try {
    keepReceived(config, received);
  } catch (error) {
    logger.error('the configuration from the servers was not saved', { reason: messageOf(error) });
  }
}

/** Before gossip runs, there are none. A server of another cluster would sign with another authority, so the agent's own are preferred. */
async function liveServers(
  membership: Pick<MembershipApi, 'members'>,
  { datacenter, keys }: AgentConfig,
): Promise<readonly string[]> {
  const members = await Promise.resolve()
    .then(() => membership.members('lan'))
    .catch(() => []);
  const servers = members
    .flatMap((member) => (member.status === 'alive' && serverOf(member)) || [])
    .filter((server) => server.datacenter === datacenter);
  const cluster = savedClusters(keys.data_dir).find((id) => servers.some((server) => server.cluster === id));
  const own = servers.filter((server) => cluster !== undefined && server.cluster === cluster);
  return (own.length > 0 ? own : servers).map(({ rpcAddress }) => rpcAddress);
}

/** As in Consul: the hosts of `retry_join`, with the port of server RPC. */
async function joinedHosts({ joinLan, serverRpc: { port } }: AgentConfig, logger: Logger): Promise<readonly string[]> {
  const { addresses } = await discoverAddresses(joinLan.addresses, logger);
  return addresses.flatMap((address) => {
    const host = parseHostPort(address, port)?.host;
    return host === undefined ? [] : [joinHostPort(host, port)];
  });
}
