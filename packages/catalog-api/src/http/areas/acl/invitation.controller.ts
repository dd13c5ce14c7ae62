import { Controller, Inject } from '@nestjs/common';
import {
  DEFAULT_INVITATION_MS,
  invitationEnd,
  invitationEntry,
  invitationId,
  invitationOf,
  newInvitation,
  printInvitation,
  SECRET_BYTES,
  toRead,
  toWrite,
} from '@tribune/acl';
import { trustedPins } from '@tribune/authority/cluster';
import { PrimaryDatacenter } from '@tribune/federation';
import { formatTime, invitationRequest } from '@tribune/http-api';
import { CLUSTER_CA, INVITATION, serverOf, type Invitation } from '@tribune/model';
import type { Clock, Random, Security } from '@tribune/platform';
import { badRequest, HttpError, notFound } from '@tribune/platform/http-error';
import type { MembershipApi } from '@tribune/protocol';
import { Fence, Writes } from '@tribune/replica';
import { latestEntryIndex, type EntryRow, type ReadTables } from '@tribune/state-store';
import { unscoped } from '@tribune/tenancy';
import { needs } from '../../answers/read-access';
import { Reads } from '../../answers/reads';
import type { Call } from '../../call';
import { decodeBytes } from '../../decode-body';
import type { CatalogApiOptions } from '../../../wiring/options';
import { json, type Answering, type Reply } from '../../reply';
import { Serves } from '../../route';
import { CLOCK, MEMBERSHIP, OPTIONS, RANDOM, SERVER_SECURITY } from '../../../wiring/tokens';
import { AclReads } from './acl-reads';

const KINDS = [INVITATION, CLUSTER_CA.kind];
const TOPICS = KINDS.map((of) => ({ kind: 'entries', of }) as const);
const WATCH = KINDS.map((kind) => `entries/${kind}`);
const READS_ACL = needs(toRead.acl());
const INVITATIONS_MAX = 1_000;
const DATACENTER = /^[a-z0-9][a-z0-9_-]{0,62}$/;

const invitationJson = ({ secretHash, role, newDatacenter = '', expiresMs, uses, last }: Invitation): object => ({
  ...{ ID: invitationId(secretHash), Role: role, NewDatacenter: newDatacenter },
  ...{ ExpirationTime: formatTime(expiresMs), Uses: uses, LastNode: last?.node ?? '' },
});

/** The invitations with which machines join a cluster that has a CA of its own. */
@Controller()
export class InvitationController {
  constructor(
    private readonly reads: Reads,
    private readonly acls: AclReads,
    private readonly fence: Fence,
    private readonly writes: Writes,
    private readonly primary: PrimaryDatacenter,
    @Inject(MEMBERSHIP) private readonly membership: MembershipApi,
    @Inject(SERVER_SECURITY) private readonly security: Security,
    @Inject(CLOCK) private readonly clock: Clock,
    @Inject(RANDOM) private readonly random: Random,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
  ) {}

  @Serves('GET /v1/acl/invitations')
  list(call: Call): Answering | Promise<Answering> {
    this.acls.requireEnabled();
    return this.reads.serve(call, {
      topics: TOPICS,
      access: READS_ACL,
      family: 'session',
      evaluate: (tables) => {
        const valid = this.sorted(tables).valid.map(invitationOf);
        const value = valid.sort((a, b) => a.expiresMs - b.expiresMs).map(invitationJson);
        return { index: latestEntryIndex(tables, KINDS), watch: WATCH, content: { kind: 'json', value } };
      },
    });
  }

  @Serves('PUT /v1/acl/invitation')
  async create(call: Call): Promise<Reply> {
    this.acls.requireEnabled();
    await call.caller.require(toWrite.acl());
    const terms = this.termsOf(call, await call.body());
    const { pins, valid, ended } = (await this.fence.read(TOPICS, false, (tables) => this.sorted(tables))).value;
    const [pin] = pins;
    if (pin === undefined || this.security === 'plain')
      throw new HttpError(409, 'only a cluster that was founded with "tribune cluster init" has invitations');
    if (valid.length >= INVITATIONS_MAX)
      throw new HttpError(409, `there are ${INVITATIONS_MAX} invitations already: revoke some`);
    const servers = await this.serverAddresses();
    const secret = Buffer.from(this.random.bytes(SECRET_BYTES)).toString('hex');
    const invitation = newInvitation(secret, { ...terms, pin });
    await Promise.all(ended.map((row) => this.delete(call, row)));
    await this.writes.ask({ type: 'entry-set', ...invitationEntry(invitation) }, call.caller);
    const { serverName } = this.security.settings;
    const Text = printInvitation({ role: terms.role, serverName, servers, pin, secret });
    return json({ ...invitationJson(invitation), Text });
  }

  @Serves('DELETE /v1/acl/invitation/{id}')
  async revoke(call: Call): Promise<Reply> {
    this.acls.requireEnabled();
    await call.caller.require(toWrite.acl());
    const id = unscoped(call.requiredTail('Missing invitation ID').toLowerCase());
    const { value: row } = await this.fence.read(TOPICS, false, ({ entries }) => entries.get(INVITATION, id));
    if (!row) throw notFound('Cannot find invitation to revoke');
    await this.delete(call, row);
    return json(true);
  }

  private delete({ caller }: Call, { kind, name }: EntryRow): Promise<boolean> {
    return this.writes.ask({ type: 'entry-delete', kind, name }, caller);
  }

  private sorted(tables: ReadTables) {
    const pins = trustedPins(tables);
    const { valid = [], ended = [] } = Object.groupBy(tables.entries.ofKind(INVITATION), (row) =>
      invitationEnd(invitationOf(row), pins, this.clock.wallMs()) === undefined ? 'valid' : 'ended',
    );
    return { pins, valid, ended };
  }

  private termsOf(call: Call, body: Buffer): Pick<Invitation, 'role' | 'newDatacenter' | 'expiresMs'> {
    const given = decodeBytes(call, body, invitationRequest, true, 'Request decoding failed: ');
    const { Role: role, NewDatacenter: newDatacenter, ExpirationTTL } = given;
    if (role !== 'server' && role !== 'client') throw badRequest('Role must be "server" or "client"');
    if (ExpirationTTL < 0) throw badRequest('ExpirationTTL cannot be negative');
    const expiresMs = Math.floor(this.clock.wallMs() + (ExpirationTTL / 1e6 || DEFAULT_INVITATION_MS[role]));
    if (newDatacenter === '') return { role, expiresMs };
    if (role !== 'server') throw badRequest('only a server can found a datacenter');
    if (!DATACENTER.test(newDatacenter) || newDatacenter === this.options.datacenter)
      throw badRequest('NewDatacenter must be a new name of lower-case letters, digits, "-" and "_"');
    if (!this.primary.isHere) throw badRequest('only the primary datacenter can invite a new one');
    return { role, newDatacenter, expiresMs };
  }

  private async serverAddresses(): Promise<readonly string[]> {
    const members = await this.membership.members('lan');
    const servers = members.flatMap((member) => (member.status === 'alive' && serverOf(member)) || []);
    return servers.filter(({ datacenter }) => datacenter === this.options.datacenter).map((one) => one.rpcAddress);
  }
}
