import { serverSecret } from '@tribune/acl';
import { CertificateAuthority, initialConfiguration } from '@tribune/authority';
import { connectAuthority, ownChange, unavailable, type GivenConfiguration, type StateApi } from '@tribune/protocol';
import { decodeOutcome, encodeCommand, type View } from '@tribune/state-store';
import type { Tenant } from '@tribune/tenancy';
import type { RaftServerCollaborators, RaftServerOptions } from './options';
import type { RequestAccess } from './request-access';
import type { ServerCore } from './server-core';

export interface ServerAuthorityParts {
  readonly collaborators: RaftServerCollaborators;
  readonly view: View;
  readonly access: RequestAccess;
  /** Where changes of the authority are written. */
  readonly state: () => StateApi;
  readonly core: () => Pick<ServerCore, 'fence' | 'router'> | undefined;
  readonly whenCurrent: (token: string) => Promise<void>;
  readonly isFederated: () => Promise<boolean>;
  readonly refusalByRate: (tenant: Tenant) => string | undefined;
}

/** The certificate authority of a server. Its changes are commands of the servers. */
export function serverAuthority(
  { certificateAuthority, datacenter, primaryDatacenter = datacenter, nodeName }: RaftServerOptions,
  { collaborators, view, access, state, core, whenCurrent, refusalByRate, isFederated }: ServerAuthorityParts,
): CertificateAuthority {
  const configuration = certificateAuthority && initialConfiguration(certificateAuthority);
  return new CertificateAuthority(
    {
      datacenter,
      isSecondary: primaryDatacenter !== datacenter,
      configuration,
      signsAgents: certificateAuthority?.signsAgents,
    },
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
      forward: (given, token) => forward({ collaborators, view, core }, given, token),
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

/** Has the leader change the configuration, and waits until this server has the result. Resolves to false on the leader. */
async function forward(
  { collaborators, view, core }: Pick<ServerAuthorityParts, 'collaborators' | 'view' | 'core'>,
  given: GivenConfiguration,
  token: string,
): Promise<boolean> {
  const { fence, router } = core() ?? {};
  // Only the leader confirms a fence, so a request cannot circle among followers.
  if ((await fence?.get())?.kind !== 'confirmed') throw unavailable('No cluster leader');
  const address = router?.routedAddress;
  if (address === undefined) return false;
  const { security, clock, random } = collaborators;
  const leader = connectAuthority({ servers: () => [address], security, clock, random });
  await leader.configure(given, token).finally(() => leader.close());
  const after = await fence?.get();
  if (after?.kind === 'confirmed') await view.atLeast(after.revision);
  return true;
}
