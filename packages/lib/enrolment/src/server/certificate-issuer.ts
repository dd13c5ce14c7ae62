import { AccessError, enforce, toWrite, type LocalAccessControl } from '@tribune/acl';
import { isServerName, type ServerAuthority } from '@tribune/authority';
import type { AgentConfig } from '@tribune/config';
import { nameProblem } from '@tribune/gossip';
import type { Security } from '@tribune/platform';
import { permissionDenied, type CertificateRequest, type EnrolmentCertificate } from '@tribune/protocol';
import { partitionOf, type View } from '@tribune/state-store';
import { DEFAULT_NAME, inPartition } from '@tribune/tenancy';
import type { HeldCa } from '../cluster-ca/held-ca';
import { rootsOf } from './trust-issued';

export interface IssuerCollaborators {
  readonly view: View;
  readonly access: LocalAccessControl;
  /** Waits until `access` knows every acknowledged change of a token. */
  readonly whenCurrent: (token: string) => Promise<void>;
  /** Of the server RPC port. */
  readonly security: Security;
  readonly authority: Pick<ServerAuthority, 'signAgent'>;
  /** It takes the place of the mesh's authority in a cluster with `cluster_ca`. */
  readonly clusterCa?: Pick<HeldCa, 'signClient'> | undefined;
}

/** Names and addresses in one certificate. */
const NAMES_MAX = 100;

/** A server's part of `auto_encrypt`: issues certificates with the cluster's CA, or else with the authority of the service mesh. */
export class CertificateIssuer {
  constructor(
    private readonly config: Pick<AgentConfig, 'autoEncrypt' | 'datacenter' | 'tls'>,
    private readonly collaborators: IssuerCollaborators,
  ) {}

  /** Also for agents that have no certificate yet. */
  signFirst(request: CertificateRequest, token: string): Promise<EnrolmentCertificate> {
    if (!this.config.autoEncrypt.allowTls) throw new Error('auto_encrypt.allow_tls must be enabled on the servers');
    return this.sign(request, token);
  }

  async sign(request: CertificateRequest, token: string): Promise<EnrolmentCertificate> {
    const { access, whenCurrent } = this.collaborators;
    await whenCurrent(token);
    try {
      enforce(access.resolve(token), toWrite.node(inPartition(request.partition || DEFAULT_NAME, request.node)));
    } catch (error) {
      throw error instanceof AccessError ? permissionDenied(error.message) : error;
    }
    return this.issue(request);
  }

  /** For an agent that is identified already. */
  async issue(request: CertificateRequest): Promise<EnrolmentCertificate> {
    const { authority, view, security, clusterCa } = this.collaborators;
    this.check(request);
    if (clusterCa) return clusterCa.signClient(request);
    this.checkNames(request);
    return {
      certificate: await authority.signAgent(request),
      roots: rootsOf(view),
      authorities: security === 'plain' ? [] : security.ownAuthorities,
      verifyServerHostname: security !== 'plain' && security.verifiesServerName,
    };
  }

  private check({ datacenter, node, partition }: CertificateRequest): void {
    if (partition && !partitionOf(this.collaborators.view.tables, partition))
      throw new Error(`Partition ${JSON.stringify(partition)} does not exist`);
    const own = this.config.datacenter;
    if (datacenter !== own)
      throw new Error(
        `mismatched datacenter (client_dc='${datacenter}' server_dc='${own}'); check client has same datacenter set as servers`,
      );
    const problem = nameProblem(node);
    if (problem !== undefined) throw new Error(`the node name must be ${problem}`);
  }

  private checkNames({ dnsNames, ipAddresses }: CertificateRequest): void {
    if (dnsNames.length + ipAddresses.length > NAMES_MAX) throw new Error(`more than ${NAMES_MAX} names and addresses`);
    // Other agents would take it for a server.
    const { serverName } = this.config.tls.internalRpc;
    const forged = dnsNames.find((name) => name.includes('*') || isServerName(name, serverName));
    if (forged !== undefined) throw new Error(`a client's certificate cannot be valid for ${forged}`);
  }
}
