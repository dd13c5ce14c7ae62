import { DEFAULT_INVITATION_MS, newInvitation, printInvitation, SECRET_BYTES } from '@tribune/acl';
import { pinOf } from '@tribune/authority/cluster';
import { advertisedRpcHost, type AgentConfig } from '@tribune/config';
import type { ClusterCa, Invitation, InvitedRole } from '@tribune/model';
import { joinHostPort, systemClock, systemRandom } from '@tribune/platform';

export const newSecret = (): string => Buffer.from(systemRandom.bytes(SECRET_BYTES)).toString('hex');

/** Returns the invitations that the first server of a datacenter stores, and the lines that show them. */
export function firstInvitations(
  config: AgentConfig,
  ca: ClusterCa,
): { readonly invitations: readonly Invitation[]; readonly report: string } {
  const { serverName } = config.tls.internalRpc;
  const [pin, servers] = [pinOf(ca.certificate), [joinHostPort(advertisedRpcHost(config), config.serverRpc.port)]];
  const invite = (role: InvitedRole) => {
    const [secret, expiresMs] = [newSecret(), systemClock.wallMs() + DEFAULT_INVITATION_MS[role]];
    const text = printInvitation({ role, serverName, servers, pin, secret });
    return { text, stored: newInvitation(secret, { role, pin, expiresMs }) };
  };
  const [second, third, clients] = [invite('server'), invite('server'), invite('client')];
  const report = `On each further machine, run "tribune cluster join" and paste an invitation.

For the second server, within an hour:
${second.text}

For the third server, within an hour:
${third.text}

For any number of client agents, within a day:
${clients.text}`;
  return { invitations: [second.stored, third.stored, clients.stored], report };
}
