import { isIP } from 'node:net';
import { join } from 'node:path';
import { readClusterCa, signAgent, writeClusterCa, type AgentNames } from '@tribune/authority/cluster';
import type { AgentConfig } from '@tribune/config';
import { newPrivateKey, publicKeyOf } from '@tribune/formats/x509';
import { agentIdentity, trustedCertificates, type ClusterCa } from '@tribune/model';
import {
  messageOf,
  replacePrivateFile,
  type Clock,
  type IssuedCertificate,
  type Logger,
  type Random,
  type Startable,
  type Timer,
} from '@tribune/platform';
import type { CertificateRequest, EnrolmentCertificate } from '@tribune/protocol';
import { inPartition, tenant } from '@tribune/tenancy';
import { SERVER_KEY_PAIR_FILE } from '../server/server-key-pair';
import { CertificateRenewal } from '../agent/certificate-renewal';

export interface HeldCaCollaborators {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly use: (issued: IssuedCertificate) => void;
}

/**
 * After a forced rotation, a server can no longer talk to those that have not learnt of it. So it keeps the former authority for as
 * long as the news takes to reach the others, also in other datacenters.
 */
const FORCED_SWITCH_MS = 5_000;
const HOST_NAME = /^[a-z\d-]+(\.[a-z\d-]+)*$/i;

/** A server's copy of the cluster's CA. The server signs its own certificate with it, which needs neither a quorum nor a leader. */
export class HeldCa implements Startable {
  /** The latest version that this server knows. */
  latest: ClusterCa;
  private signing: ClusterCa;
  private isSaved = false;
  private issuedAtMs = 0;
  private switching: Timer | undefined;
  private readonly renewal: CertificateRenewal;

  /** Throws if the data directory has no copy. */
  constructor(
    private readonly config: AgentConfig,
    private readonly collaborators: HeldCaCollaborators,
  ) {
    const copy = readClusterCa(config.keys.data_dir);
    if (!copy)
      throw new Error(
        `cluster_ca: ${config.keys.data_dir} has no copy of the cluster's CA; run "tribune cluster join" with an invitation for a server`,
      );
    this.latest = this.signing = copy;
    this.renewal = new CertificateRenewal(undefined, {
      ...collaborators,
      request: () => this.signOwn(),
      isObsolete: (issued) => this.isObsolete(issued),
    });
  }

  start(): Promise<void> {
    this.save();
    return this.renewal.start();
  }

  stop(): Promise<void> {
    this.switching?.cancel();
    return this.renewal.stop();
  }

  /** Takes a later version of the same authority. A replayed log has earlier ones, and a restored backup can have another cluster's. */
  adopt(stored: ClusterCa | undefined): void {
    if (stored?.id === this.latest.id && stored.version > this.latest.version) {
      this.latest = stored;
      this.isSaved = false;
      if (trustedCertificates(stored).includes(this.signing.certificate)) this.signWithLatest();
      else this.switching ??= this.collaborators.clock.setTimer(FORCED_SWITCH_MS, () => this.signWithLatest());
    }
    if (!this.isSaved) this.save();
    this.renewal.renewIfObsolete();
  }

  /** The certificate has none of the requested names, so that no client agent can pass for a server or for another host. */
  async signClient({ datacenter, node, partition, publicKey }: CertificateRequest): Promise<EnrolmentCertificate> {
    const { signing } = this;
    const name = this.config.tls.internalRpc.serverName.replace(/^server\./, 'client.');
    const uri = agentIdentity(`${signing.id}.consul`, datacenter, inPartition(tenant(partition).partition, node));
    const names = { commonName: name, dnsNames: [name], uris: [uri] };
    return {
      certificate: await signAgent(signing, publicKey, names, this.collaborators),
      roots: [],
      authorities: trustedCertificates(signing),
      verifyServerHostname: true,
    };
  }

  private signWithLatest(): void {
    this.switching = undefined;
    this.signing = this.latest;
    this.renewal.renewIfObsolete();
  }

  /** If the clock has been set back, the certificate may not be valid yet. */
  private isObsolete({ authorities }: IssuedCertificate): boolean {
    const isFromFuture = this.collaborators.clock.wallMs() < this.issuedAtMs;
    return isFromFuture || authorities.join() !== trustedCertificates(this.signing).join();
  }

  private async signOwn(): Promise<IssuedCertificate> {
    const { signing, config, collaborators } = this;
    const privateKey = newPrivateKey();
    this.issuedAtMs = collaborators.clock.wallMs();
    const certificate = await signAgent(signing, publicKeyOf(privateKey), serverNames(config), collaborators);
    this.write(() => replacePrivateFile(join(config.keys.data_dir, SERVER_KEY_PAIR_FILE), certificate + privateKey));
    return { certificate, privateKey, authorities: trustedCertificates(signing), verifyServerHostname: true };
  }

  private save(): void {
    this.isSaved = this.write(() => writeClusterCa(this.config.keys.data_dir, this.latest));
  }

  /** A running server can do without the files, as it must if its disk is full. */
  private write(store: () => void): boolean {
    try {
      store();
      return true;
    } catch (error) {
      this.collaborators.logger.error("a file of the cluster's CA was not saved", { reason: messageOf(error) });
      return false;
    }
  }
}

function serverNames({ tls, nodeName, autoEncrypt, ...config }: AgentConfig): AgentNames {
  const { serverName } = tls.internalRpc;
  // Mesh gateways route the calls between datacenters by the second of these.
  const ofNode = HOST_NAME.test(nodeName) ? [nodeName, `${nodeName}.${serverName}`] : [];
  const listeners = [...config.https, ...config.grpcTls].flatMap((one) => ('host' in one ? [one.host] : []));
  const hosts = [config.advertiseHost, config.advertiseWanHost, config.bindHost, ...listeners];
  const addresses = hosts.filter((host) => isIP(host) !== 0 && host !== '0.0.0.0' && host !== '::');
  return {
    commonName: serverName,
    dnsNames: [serverName, ...ofNode, ...autoEncrypt.dnsNames],
    ipAddresses: [...addresses, ...autoEncrypt.ipAddresses],
  };
}
