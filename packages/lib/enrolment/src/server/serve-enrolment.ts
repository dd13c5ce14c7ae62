import { parseIntroduction } from '@tribune/acl';
import { introTokens, type CheckIntroToken } from '@tribune/catalog-api';
import type { AgentConfig } from '@tribune/config';
import { enrolmentService, type CertificateRequest, type EnrolmentApi, type GrpcServer } from '@tribune/protocol';
import { DEFAULT_NAME } from '@tribune/tenancy';
import { agentSettings, type SettingsCollaborators } from './agent-settings';
import { CertificateIssuer, type IssuerCollaborators } from './certificate-issuer';
import type { Reception, ReceptionCollaborators } from './reception';
import { issuesCertificates } from './trust-issued';

/** How client agents get certificates (`auto_encrypt`) and their configuration (`auto_config`, invitations) from a server. */
export interface Enrolment {
  serve(server: GrpcServer): void;
  /** For agents without a certificate; undefined if they get none. */
  forStrangers(): EnrolmentApi | undefined;
}

export function enrolmentOf(
  config: AgentConfig,
  collaborators: () => IssuerCollaborators & ReceptionCollaborators & { readonly isTenancyOff: () => boolean },
): Enrolment {
  let made: { readonly known: EnrolmentApi; readonly strangers: EnrolmentApi } | undefined;
  const apis = () => {
    if (made || !issuesCertificates(config)) return made;
    const all = collaborators();
    const issuer = new CertificateIssuer(config, all);
    // While tenancy is off, an agent with a partition joins `default`, so it is enrolled there.
    const placed = (request: CertificateRequest): CertificateRequest =>
      all.isTenancyOff() ? { ...request, partition: '' } : request;
    const configureAny = configurer(config, issuer, all);
    const reception = config.keys.cluster_ca ? receptionOf(config, all) : undefined;
    const configure: EnrolmentApi['configure'] = (intro, request, address) => {
      const introduction = parseIntroduction(intro);
      // Agents of Consul, whose calls have no address here, could not read the response.
      if (!introduction || !reception || address === undefined) return configureAny(intro, placed(request));
      return reception.receive(introduction, request.node, address);
    };
    return (made = {
      known: { sign: (request, token) => issuer.sign(placed(request), token), configure },
      strangers: { sign: (request, token) => issuer.signFirst(placed(request), token), configure },
    });
  };
  return {
    serve(server) {
      const both = apis();
      if (!both) return;
      const strangers = enrolmentService(both.strangers);
      server.add('tribune.enrolment.v1.Enrolment', enrolmentService(both.known), { strangers });
    },
    forStrangers: () => apis()?.strangers,
  };
}

const receptionOf = (config: AgentConfig, collaborators: ReceptionCollaborators): Reception =>
  new (require('./reception') as typeof import('./reception')).Reception(config, collaborators);

function configurer(
  config: AgentConfig,
  issuer: CertificateIssuer,
  collaborators: SettingsCollaborators,
): EnrolmentApi['configure'] {
  const { authorization } = config.autoConfig;
  if (!authorization) return () => Promise.reject(new Error('No Auto Config authorizer is configured'));
  let check: Promise<CheckIntroToken> | undefined;
  return async (introToken, request) => {
    // The keys may be at an address that cannot be reached at first.
    check ??= introTokens(authorization, () => collaborators.clock.wallMs());
    const checked = await check.catch((error: Error) => {
      check = undefined;
      throw new Error(`auto_config.authorization.static has invalid configuration: ${error.message}`);
    });
    const partition = request.partition || DEFAULT_NAME;
    await checked(introToken, request.node, partition);
    const certificate = await issuer.issue({ ...request, datacenter: config.datacenter });
    return {
      certificate,
      settings: JSON.stringify(await agentSettings(config, request.node, collaborators, partition)),
    };
  };
}
