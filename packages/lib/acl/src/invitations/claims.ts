/**
 * A machine's token is its claim of a name. The accessor ID follows from the name, so a name has only one such token, and deleting that
 * releases the name. The secret follows from the machine's request, so the same request finds the same token.
 */
import { hash } from 'node:crypto';
import { formatTime } from '@tribune/http-api';
import { SERF_HEALTH_CHECK_ID, type Invitation, type InvitedRole } from '@tribune/model';
import type { EntryCommand, EntryRow, ReadTables } from '@tribune/state-store';
import { unscoped } from '@tribune/tenancy';
import { isIdentityName } from '../changes/identities';
import { newToken } from '../changes/token';
import { ACL_KINDS } from '../kinds';
import { tokenEntry, type ObjectEntry } from '../objects/entries';
import { secretName } from '../objects/hash';
import { managementToken } from '../objects/initial-entries';
import { tokenWithAccessor, tokenWithSecret } from '../objects/lookup';
import { tokenOf } from '../objects/objects';
import { invitationEntry } from './invitation';
import type { Introduction } from './invitation-text';

export interface InvitedAgent {
  readonly role: InvitedRole;
  readonly node: string;
  readonly datacenter: string;
  /** The node ID of the member whose name a server takes over. */
  readonly replaces?: string | undefined;
}

export interface Claim extends Introduction {
  readonly node: string;
  /** The one that has invited the machine. */
  readonly datacenter: string;
  /** Whether gossip has a member with that name, or a server of the new datacenter. One that has left is `gone`. */
  readonly presence: 'alive' | 'failed' | 'gone' | 'unknown';
  /** The node ID of that member. */
  readonly memberId?: string | undefined;
  readonly nowMs: number;
}

/** Without entries, the machine has repeated its request. `token` is '' for one that has a token already. */
export type ClaimPlan =
  | { readonly refusal: string }
  | { readonly token: string; readonly entries: readonly EntryCommand[] };

const DESCRIPTIONS: Readonly<Record<InvitedRole, string>> = {
  server: 'Invited server',
  client: 'Invited client agent',
};
const REPLICATION_TOKEN_OF = 'Replication token of ';

const uuidOf = (...parts: readonly string[]): string =>
  hash('sha256', JSON.stringify(parts), 'hex').replace(/^(.{8})(.{4})(.{4})(.{4})(.{12}).*/, '$1-$2-$3-$4-$5');
const agentAccessor = (datacenter: string, node: string): string => uuidOf('agent', datacenter, node);
const replicationAccessor = (datacenter: string): string => uuidOf('replication', datacenter);
const inPlaceOf = (nodeId: string): string => `, in the place of ${nodeId}`;
const stored = (entry: ObjectEntry): EntryCommand => ({ type: 'entry-set', ...entry });
const deleted = ({ kind, name }: EntryRow): EntryCommand => ({ type: 'entry-delete', kind, name });

export const nodeNameProblem = (node: string): string | undefined =>
  isIdentityName(node)
    ? undefined
    : 'a node name can have only lower-case letters, digits, and "-" or "_" between them';

/** Returns the writes that give an agent the token for its node, in the place of any former one. */
export function agentTokenWrites(
  tables: ReadTables,
  { role, node, datacenter, replaces }: InvitedAgent,
  secret: string,
  nowMs: number,
): readonly EntryCommand[] {
  const given = {
    Description: `${DESCRIPTIONS[role]} ${node}${replaces ? inPlaceOf(replaces) : ''}`,
    Local: true,
    NodeIdentities: [{ NodeName: node, Datacenter: datacenter }],
  };
  const accessor = agentAccessor(datacenter, node);
  const former = tokenWithAccessor(tables, accessor);
  return [
    ...(former ? [deleted(former)] : []),
    stored(tokenEntry(newToken(tables, given, { accessor, secret, nowMs }))),
  ];
}

export function dnsTokenWrite(tables: ReadTables, secret: string, nowMs: number): EntryCommand {
  const given = { Description: 'DNS of the agents', TemplatedPolicies: [{ TemplateName: 'builtin/dns' }] };
  return stored(tokenEntry(newToken(tables, given, { accessor: uuidOf('dns', secret), secret, nowMs })));
}

/** After a rebuild, the former servers are gone, and new ones may take their names. */
export const formerServerWrites = ({ entries }: ReadTables): readonly EntryCommand[] =>
  entries
    .ofKind(ACL_KINDS.token)
    .filter((row) => row.value.includes(DESCRIPTIONS.server))
    .filter((row) => tokenOf(row).NodeIdentities?.some(isClaimOf(row)))
    .map(deleted);

const isClaimOf =
  (row: EntryRow) =>
  ({ NodeName, Datacenter }: { readonly NodeName: string; readonly Datacenter: string }): boolean =>
    agentAccessor(Datacenter, NodeName) === tokenOf(row).AccessorID;

/** Decides on the use of a valid invitation. The entries must be written together, and only if no invitation has changed since. */
export function planClaim(tables: ReadTables, invitation: Invitation, claim: Claim): ClaimPlan {
  const { node, tokenHash } = claim;
  const problem = nodeNameProblem(node);
  if (problem !== undefined) return { refusal: problem };
  const secret = uuidOf('token', claim.secret, claim.claim, node);
  const last = { node, claimHash: secretName(secret) };
  const isMember = tokenHash !== '';
  if (isMember && !isTokenOfNode(tables, claim))
    return { refusal: `this machine belongs to another cluster, or the token of ${node} was deleted` };
  const isRepeated = isMember ? invitation.last?.claimHash === last.claimHash : tokenWithSecret(tables, secret);
  const token = isMember ? '' : secret;
  if (isRepeated) return { token, entries: [] };
  if (invitation.role === 'server' && invitation.uses > 0)
    return { refusal: `the invitation was already used by ${invitation.last?.node}` };
  const use = stored(invitationEntry({ ...invitation, uses: invitation.uses + 1, last }));
  if (isMember) return { token, entries: [use] };
  const writes = (invitation.newDatacenter ? datacenterWrites : nodeWrites)(tables, invitation, claim, secret);
  return typeof writes === 'string' ? { refusal: writes } : { token, entries: [use, ...writes] };
}

function isTokenOfNode({ entries }: ReadTables, { tokenHash, node }: Claim): boolean {
  const row = entries.get(ACL_KINDS.token, unscoped(tokenHash));
  return row !== undefined && (tokenOf(row).NodeIdentities ?? []).some(({ NodeName }) => NodeName === node);
}

type Writes = (
  tables: ReadTables,
  invitation: Invitation,
  claim: Claim,
  secret: string,
) => readonly EntryCommand[] | string;

const release = (accessor: string): string => `"tribune acl token delete -accessor-id ${accessor}"`;

/** A server gets the CA's key, and could pose as any node. So it may replace one that is down, which a client agent never may. */
const nodeWrites: Writes = (tables, { role }, { node, datacenter, presence, memberId, nowMs }, secret) => {
  const taken = `the node name ${node} is taken: choose another one with -node`;
  if (presence === 'alive') return taken;
  const accessor = agentAccessor(datacenter, node);
  const former = tokenWithAccessor(tables, accessor);
  // Gossip shows the former member until its successor has started, and the name is the successor's meanwhile.
  const hasSuccessor = former && memberId && tokenOf(former).Description.endsWith(inPlaceOf(memberId));
  const isReplacement = role === 'server' && presence !== 'unknown' && !hasSuccessor;
  if (former && !isReplacement) return `${taken}, or release it with ${release(accessor)} if that machine is gone`;
  if (role === 'client' && presence === 'failed')
    return `${taken}, or release it with "tribune force-leave -prune ${node}" if that machine is gone`;
  const isOfAgent = tables.checks.get(unscoped(node), SERF_HEALTH_CHECK_ID) !== undefined;
  if (tables.nodes.get(unscoped(node)) && !(role === 'server' && isOfAgent))
    return `${taken}, or deregister that node from the catalog`;
  return agentTokenWrites(
    tables,
    { role, node, datacenter, replaces: isReplacement ? memberId : undefined },
    secret,
    nowMs,
  );
};

const datacenterWrites: Writes = (tables, { newDatacenter }, { presence, nowMs }, secret) => {
  const exists = `the datacenter ${newDatacenter} exists already: invite further servers there`;
  if (presence === 'alive') return exists;
  const accessor = replicationAccessor(newDatacenter!);
  if (tokenWithAccessor(tables, accessor))
    return `${exists}, or run ${release(accessor)} if all of its servers are gone`;
  const description = `${REPLICATION_TOKEN_OF}${newDatacenter}`;
  return [stored(tokenEntry(managementToken(accessor, secret, description, formatTime(nowMs))))];
};

/** Returns the accessor ID of each invited datacenter's replication token. Gossip forgets a datacenter that is down, but these stay. */
export function invitedDatacenters({ entries }: ReadTables): ReadonlyMap<string, string> {
  const tokens = entries
    .ofKind(ACL_KINDS.token)
    .filter((row) => row.value.includes(REPLICATION_TOKEN_OF))
    .map(tokenOf);
  const named = tokens.map(
    ({ Description, AccessorID }) => [Description.slice(REPLICATION_TOKEN_OF.length), AccessorID] as const,
  );
  return new Map(named.filter(([datacenter, accessor]) => accessor === replicationAccessor(datacenter)));
}
