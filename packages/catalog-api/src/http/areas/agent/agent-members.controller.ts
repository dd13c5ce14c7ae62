import { Controller, Inject } from '@nestjs/common';
import { toRead, toWrite } from '@tribune/acl';
import { memberRecord, quoteGo } from '@tribune/http-api';
import { badRequest, serverError } from '@tribune/platform/http-error';
import { nodeOfMember, partitionOfMember, partitionPool, segmentsOf, type Member } from '@tribune/model';
import type { MembershipApi, Pool } from '@tribune/protocol';
import { DEFAULT_NAME } from '@tribune/tenancy';
import { RowFilter } from '../../../core/queries/filter/row-filter';
import type { Call } from '../../call';
import { empty, json, type Reply } from '../../reply';
import { namedTenant } from '../../request-tenant';
import { Serves } from '../../route';
import type { AgentControl, CatalogApiOptions } from '../../../wiring/options';
import { QueryRun, type QueryResources } from '../../../core/queries/query-run';
import { CONTROL, MEMBERSHIP, OPTIONS, QUERY_RESOURCES } from '../../../wiring/tokens';
import { LocalAccess, visible } from './local-access';

const ALL_SEGMENTS = '_all';

/** Members of the gossip pools; join, leave and force-leave. */
@Controller()
export class AgentMembersController {
  constructor(
    @Inject(MEMBERSHIP) private readonly membership: MembershipApi,
    @Inject(CONTROL) private readonly control: AgentControl,
    @Inject(QUERY_RESOURCES) private readonly resources: QueryResources,
    private readonly access: LocalAccess,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
  ) {}

  @Serves('GET /v1/agent/members')
  async members(call: Call): Promise<Reply> {
    const all = await this.findIn(this.namedPartition(call), poolOf(call), call.query.get('segment'));
    const { rows, headers } = await visible(call.caller, all, (member) => toRead.node(nodeOfMember(member)));
    const members = rows.map((member) => memberRecord.print(member, call.hasTenants));
    const filter = RowFilter.of(call.query.get('filter'), memberRecord, call.hasTenants);
    const run = QueryRun.of(this.resources, call);
    const filterForm = (member: (typeof members)[number]): object => ({ ...member, Addr: member.Addr.split('.') });
    return json(filter ? await filter.select(members, filterForm, run) : members, headers);
  }

  private get ownPartition(): string {
    return this.options.partition ?? DEFAULT_NAME;
  }

  /** Returns undefined if the request names no partition. */
  private namedPartition(call: Call): string | undefined {
    const isNamed = call.hasTenants && Boolean(namedTenant(call.reach, call.headers, call.query).partition);
    return isNamed ? call.tenant.partition : undefined;
  }

  /** Only servers are in the pools of other partitions. Without a partition, their list of all segments has every agent. */
  private async findIn(partition: string | undefined, pool: Pool, segment: string): Promise<readonly Member[]> {
    if (partition === undefined) return this.find(pool, segment);
    if (partition === this.ownPartition)
      return (await this.find(pool, segment)).filter((one) =>
        [DEFAULT_NAME, partition].includes(partitionOfMember(one)),
      );
    if (!this.options.server) throw this.notHere('list the members of', partition);
    if (pool === 'wan' || !['', ALL_SEGMENTS].includes(segment))
      throw badRequest('Cannot provide a partition with a segment or with wan=true');
    return this.membership.members(pool, partitionPool(partition));
  }

  private notHere(action: string, partition: string): Error {
    const own = quoteGo(this.ownPartition);
    return badRequest(`client agent in partition ${own} cannot ${action} different partition ${quoteGo(partition)}`);
  }

  private async find(pool: Pool, segment: string): Promise<readonly Member[]> {
    if (segment === ALL_SEGMENTS) return this.membership.members(pool);
    if (pool === 'wan' && segment !== '') throw badRequest('Cannot provide a segment with wan=true');
    if (pool === 'wan') return this.membership.members(pool);
    const own = segmentsOf(await this.membership.localMember());
    if (segment !== '' && !own.includes(segment)) throw serverError(`segment ${JSON.stringify(segment)} not found`);
    return this.membership.members(pool, segment || own[0]);
  }

  @Serves('PUT /v1/agent/join/{address}')
  async join(call: Call): Promise<Reply> {
    await this.access.require(call.caller, 'write');
    if ((this.namedPartition(call) ?? this.ownPartition) !== this.ownPartition)
      throw badRequest('An agent joins only its own partition: send the request to the agent of that partition');
    if (poolOf(call) === 'wan' && !this.options.server) throw serverError('Must be a server to join WAN cluster');
    const { joined, errors } = await this.membership.join(poolOf(call), [call.tail]);
    if (joined === 0) throw serverError(multiError(errors));
    return empty(200);
  }

  @Serves('PUT /v1/agent/leave')
  async leave(call: Call): Promise<Reply> {
    await this.access.require(call.caller, 'write');
    await this.control.leave();
    return empty(200);
  }

  @Serves('PUT /v1/agent/force-leave/{node}')
  async forceLeave(call: Call): Promise<Reply> {
    await call.caller.require(toWrite.operator());
    const partition = this.namedPartition(call) ?? this.ownPartition;
    if (partition !== this.ownPartition && !this.options.server) throw this.notHere('remove node in', partition);
    const node = call.qualifyNode(call.tail, { partition, namespace: DEFAULT_NAME });
    // As in Consul, `wan` needs no value here.
    const pool = call.query.has('wan') ? 'wan' : 'lan';
    const result = await this.membership.forceLeave(pool, node, call.query.has('prune'));
    if (result === 'unknown') throw serverError(`agent: No node found with name '${call.tail}'`);
    return empty(200);
  }
}

const poolOf = ({ query }: Call): Pool => (query.get('wan') === '' ? 'lan' : 'wan');

/** The text of HashiCorp's go-multierror. */
function multiError(errors: readonly string[]): string {
  const head = errors.length === 1 ? '1 error occurred:' : `${errors.length} errors occurred:`;
  return `${head}\n${errors.map((error) => `\t* ${error}\n`).join('')}\n`;
}
