import { readIdentity } from '@tribune/model';
import type { CertificateRequest, EnrolmentApi, EnrolmentCertificate } from '@tribune/protocol';
import { autoConfigRequest, autoConfigResponse, certificateMessage } from '../structures/auto-config';
import { caSignRequest, signedResponse } from '../structures/mesh';
import { issuedRecord } from './mesh';
import { askerOf, method, type Call, type Methods } from './method';

type Json = Readonly<Record<string, unknown>>;
interface Roots {
  readonly Roots: readonly Json[];
}

/** Keys of configuration files that servers give their agents. */
interface Settings {
  readonly datacenter: string;
  readonly node_name: string;
  readonly retry_join: readonly string[];
  readonly encrypt?: string;
  readonly encrypt_verify_incoming?: boolean;
  readonly encrypt_verify_outgoing?: boolean;
  readonly tls: {
    readonly internal_rpc: { readonly verify_outgoing: boolean; readonly verify_server_hostname: boolean };
  };
  readonly acl?: {
    readonly default_policy: string;
    readonly down_policy: string;
    readonly enable_key_list_policy: boolean;
    readonly tokens: { readonly agent: string };
  };
}

/** Members in Consul's groups. */
function configOf({ tls: { internal_rpc: rpc }, acl, ...settings }: Settings): object {
  const { encrypt, encrypt_verify_incoming, encrypt_verify_outgoing } = settings;
  return {
    ...{ Datacenter: settings.datacenter, PrimaryDatacenter: settings.datacenter, NodeName: settings.node_name },
    ACL: acl && {
      ...{ Enabled: true, DefaultPolicy: acl.default_policy, DownPolicy: acl.down_policy },
      ...{ EnableKeyListPolicy: acl.enable_key_list_policy, Tokens: { Agent: acl.tokens.agent } },
    },
    Gossip: {
      ...(encrypt && {
        Encryption: {
          ...{ Key: encrypt, VerifyIncoming: encrypt_verify_incoming, VerifyOutgoing: encrypt_verify_outgoing },
        },
      }),
      RetryJoinLAN: settings.retry_join,
    },
    TLS: { VerifyOutgoing: rpc.verify_outgoing, VerifyServerHostname: rpc.verify_server_hostname },
  };
}

/** What an agent wants in its certificate. */
function requested(text: string, datacenter: string): CertificateRequest {
  // Few servers get such requests, and the reader is large.
  const { readRequest } = require('@tribune/formats/x509') as typeof import('@tribune/formats/x509');
  const { uris, ...names } = readRequest(text);
  const identity = readIdentity(uris[0] ?? '');
  if (identity?.kind !== 'agent') throw new Error('SPIFFE ID in CSR must be an agent ID');
  return { ...names, datacenter, node: identity.name };
}

/** The same for both ways to a certificate. */
async function issued({ certificate, authorities }: EnrolmentCertificate, Token: string, call: Call) {
  const roots = await call.api.ask({ path: ['connect', 'ca', 'roots'] }, askerOf(call, { Token }));
  return {
    certificate: issuedRecord(certificate, call.state.revision) as Json,
    roots: { ...(roots.json as Roots), Index: call.state.revision, KnownLeader: true },
    authorities,
  };
}

/** The first contact of an agent, which has no certificate yet. Nothing else is offered to strangers. */
export const enrolmentMethods = (api: EnrolmentApi | undefined): Methods => ({
  'AutoEncrypt.Sign': method(caSignRequest, signedResponse, async (request, call) => {
    if (!api) throw new Error('auto_encrypt.allow_tls must be enabled on the servers');
    const signed = await api.sign(requested(request.CSR, request.Datacenter), request.Token);
    const { certificate, roots, authorities } = await issued(signed, request.Token, call);
    return {
      ...{ IssuedCert: certificate, ConnectCARoots: roots, ManualCARoots: authorities },
      VerifyServerHostname: signed.verifyServerHostname,
    };
  }),
  'AutoConfig.InitialConfiguration': method(autoConfigRequest, autoConfigResponse, async (request, call) => {
    if (!api) throw new Error('Auto Config is disabled');
    const { Node: node, JWT, CSR, Datacenter, Segment, Partition } = request;
    const { datacenter } = call.state;
    if (Datacenter !== '' && Datacenter !== datacenter)
      throw new Error(
        `invalid datacenter "${Datacenter}" - agent auto configuration cannot target a remote datacenter`,
      );
    if (Segment !== '' || !['', 'default'].includes(Partition.toLowerCase()))
      throw new Error('auto_config knows no segments and partitions');
    const wanted = requested(CSR, datacenter);
    if (wanted.node !== node)
      throw new Error(
        `Spiffe ID agent name (${wanted.node}) of the certificate signing request is not for the correct node (${node})`,
      );
    const configured = await api.configure(JWT, wanted);
    const { certificate, roots, authorities } = await issued(configured.certificate, '', call);
    const { Roots, Index, ...domain } = roots;
    return {
      ...{ Config: configOf(JSON.parse(configured.settings) as Settings), ExtraCACertificates: authorities },
      Certificate: certificateMessage(certificate),
      CARoots: { ...domain, Roots: Roots.map(certificateMessage), QueryMeta: { Index, KnownLeader: true } },
    };
  }),
});
