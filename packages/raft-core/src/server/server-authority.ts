import { serverSecret } from '@tribune/acl';
import { CertificateAuthority, initialConfiguration } from '@tribune/authority';
import { ownChange, unavailable, type StateApi } from '@tribune/protocol';
import { decodeOutcome, encodeCommand, type View } from '@tribune/state-store';
import type { Tenant } from '@tribune/tenancy';
import type { RaftServerCollaborators, RaftServerOptions } from './options';
import type { RequestAccess } from './request-access';

export interface ServerAuthorityParts {
  readonly collaborators: RaftServerCollaborators;
  readonly view: View;
  readonly access: RequestAccess;
  /** Where changes of the authority are written. */
  readonly state: () => StateApi;
  readonly whenCurrent: (token: string) => Promise<void>;
  readonly isFederated: () => Promise<boolean>;
  readonly refusalByRate: (tenant: Tenant) => string | undefined;
}

/** The certificate authority of a server. Its changes are commands of the servers. */
export function serverAuthority(
  { certificateAuthority, datacenter, primaryDatacenter = datacenter, nodeName }: RaftServerOptions,
  { collaborators, view, access, state, whenCurrent, refusalByRate, isFederated }: ServerAuthorityParts,
): CertificateAuthority {
  const configuration = certificateAuthority && initialConfiguration(certificateAuthority);
  return new CertificateAuthority(
    { datacenter, isSecondary: primaryDatacenter !== datacenter, configuration },
    {
      ...collaborators,
      view,
      refusalByRate,
      isFederated,
      access: {
        isEnabled: access.isEnabled,
        grantOf: (token) => access.grantOf(token),
        denialOf: (token, requirement) => access.denialOf(token, requirement),
        lookUp: (token) => whenCurrent(token),
      },
      logger: collaborators.logger.child('connect'),
      ask: async (command, message) => {
        const by = ownChange(nodeName, message);
        const result = await state().propose(encodeCommand(command), serverSecret(view.tables) ?? '', by);
        if (result.kind !== 'applied') throw unavailable('reason' in result ? result.reason : 'No cluster leader');
        await view.atLeast(result.revision);
        const outcome = decodeOutcome(result.outcome);
        if (outcome.kind === 'error') throw new Error(outcome.message);
        return outcome.kind !== 'done' || outcome.ok;
      },
    },
  );
}
