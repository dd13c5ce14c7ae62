import { Controller, Inject } from '@nestjs/common';
import { ACL_KINDS, invitedDatacenters, serverSecret, toWrite } from '@tribune/acl';
import { FORMER_MAX, pinOf, replaced, retired, retirementMsOf, rotated } from '@tribune/authority/cluster';
import { PrimaryDatacenter, RemoteWrites } from '@tribune/federation';
import { formatTime, parseGoBool } from '@tribune/http-api';
import { CLUSTER_CA, serverOf, type ClusterCa } from '@tribune/model';
import { messageOf, type Clock, type Logger, type Random } from '@tribune/platform';
import { badRequest, HttpError } from '@tribune/platform/http-error';
import type { MembershipApi } from '@tribune/protocol';
import { Fence, Writes } from '@tribune/replica';
import type { Call } from '../../call';
import type { CatalogApiOptions } from '../../../wiring/options';
import { json, type Reply } from '../../reply';
import { Serves } from '../../route';
import { CLOCK, LOGGER, MEMBERSHIP, OPTIONS, RANDOM } from '../../../wiring/tokens';

const TOPICS = [{ kind: 'entries', of: CLUSTER_CA.kind }, { kind: 'settings' }] as const;
const TOKENS = [{ kind: 'entries', of: ACL_KINDS.token }] as const;
const NO_BODY = Buffer.alloc(0);

interface Stored {
  readonly ca: ClusterCa;
  readonly modifyIndex: number;
  /** Only the servers may write the entry. */
  readonly token: string;
}

const conflict = (message: string): Error => new HttpError(409, message);

function stateJson(ca: ClusterCa) {
  const retirementMs = retirementMsOf(ca);
  return { Pin: pinOf(ca.certificate), RetireAfter: retirementMs === undefined ? null : formatTime(retirementMs) };
}

/** Rotates the CA of the agents' certificates. The primary datacenter changes it, and the others copy it. */
@Controller()
export class ClusterCaController {
  constructor(
    private readonly fence: Fence,
    private readonly writes: Writes,
    private readonly primary: PrimaryDatacenter,
    private readonly remote: RemoteWrites,
    @Inject(MEMBERSHIP) private readonly membership: MembershipApi,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
    @Inject(CLOCK) private readonly clock: Clock,
    @Inject(RANDOM) private readonly random: Random,
    @Inject(LOGGER) private readonly logger: Logger,
  ) {}

  @Serves('PUT /v1/operator/cluster-ca/rotate')
  async rotate(call: Call): Promise<Reply> {
    const isForced = call.query.has('force') && parseGoBool(call.query.get('force') || 'true');
    if (isForced === undefined) throw badRequest('force must be true or false');
    const stored = await this.stored(call);
    if (!this.primary.isHere) return this.primary.answer(call);
    if (!isForced && stored.ca.former.length >= FORMER_MAX)
      throw conflict(`${FORMER_MAX} former CAs are still trusted: first run "tribune cluster ca retire"`);
    const next = await (isForced ? replaced : rotated)(stored.ca, { clock: this.clock, random: this.random });
    await this.store(call, stored, next);
    this.logger.warn("the cluster's CA was rotated", { pin: pinOf(next.certificate), isForced });
    return json(stateJson(next));
  }

  @Serves('PUT /v1/operator/cluster-ca/retire')
  async retire(call: Call): Promise<Reply> {
    const stored = await this.stored(call);
    // The primary asks which CA this datacenter has.
    if (call.query.has('forwarded')) return json(stateJson(stored.ca));
    if (!this.primary.isHere) return this.primary.answer(call);
    const retirementMs = retirementMsOf(stored.ca);
    if (retirementMs === undefined) return json(stateJson(stored.ca));
    if (this.clock.wallMs() < retirementMs)
      throw conflict(`agents can have certificates of a former CA until ${formatTime(retirementMs)}: try again then`);
    await this.requireFollowed(call, pinOf(stored.ca.certificate));
    const next = retired(stored.ca, { clock: this.clock });
    await this.store(call, stored, next);
    this.logger.info("the cluster's former CAs were retired");
    return json(stateJson(next));
  }

  private async stored(call: Call): Promise<Stored> {
    await call.caller.require(toWrite.acl());
    const { value } = await this.fence.read(TOPICS, false, (tables) => ({
      row: tables.entries.get(CLUSTER_CA.kind, CLUSTER_CA.name),
      token: serverSecret(tables) ?? '',
    }));
    const { row, token } = value;
    if (!row) throw conflict('only a cluster that was founded with "tribune cluster init" has a CA of its own');
    return { ca: JSON.parse(row.value) as ClusterCa, modifyIndex: row.modifyIndex, token };
  }

  private async store({ caller }: Call, { modifyIndex: cas, token }: Stored, next: ClusterCa): Promise<void> {
    const command = { type: 'entry-set', ...CLUSTER_CA, value: JSON.stringify(next), cas } as const;
    if (!(await this.writes.ask(command, { token, origin: caller.origin })))
      throw conflict('the CA has changed meanwhile: try again');
  }

  /** A server that has missed the rotation could never connect again. One that runs follows its datacenter within moments. */
  private async requireFollowed(call: Call, pin: string): Promise<void> {
    const members = [...(await this.membership.members('lan')), ...(await this.membership.members('wan'))];
    const servers = members.filter((member) => member.status !== 'left' && serverOf(member));
    const failed = servers.find(({ status }) => status === 'failed');
    if (failed) throw conflict(`the server ${failed.name} is down, and may need a former CA: start it, or remove it`);
    const others = new Set(servers.map((member) => serverOf(member)!.datacenter));
    await this.requireInvited(others);
    others.delete(this.options.datacenter);
    for (const datacenter of others)
      if ((await this.pinIn(datacenter, call)) !== pin)
        throw conflict(`${datacenter} still uses a former CA: check its replication`);
  }

  /** Gossip forgets a failed server after 72 hours, so it no longer has a datacenter that has been down since the rotation. */
  private async requireInvited(present: ReadonlySet<string>): Promise<void> {
    const { value: invited } = await this.fence.read(TOKENS, false, invitedDatacenters);
    for (const [datacenter, accessor] of invited)
      if (!present.has(datacenter))
        throw conflict(
          `${datacenter} is down, and may need a former CA: start it, or run "tribune acl token delete -accessor-id ${accessor}" if it is gone`,
        );
  }

  private async pinIn(datacenter: string, call: Call): Promise<string> {
    try {
      const answer = await this.remote.pass(call, datacenter, NO_BODY, '/v1/operator/cluster-ca/retire?forwarded');
      const text = answer.body.bytes.toString();
      if (answer.status !== 200) throw new Error(text.trim());
      return (JSON.parse(text) as ReturnType<typeof stateJson>).Pin;
    } catch (error) {
      throw conflict(`${datacenter} may still use a former CA: ${messageOf(error)}`);
    }
  }
}
