import { Controller, Inject } from '@nestjs/common';
import { toRead, toWrite } from '@tribune/acl';
import { RemoteWrites, Datacenters } from '@tribune/federation';
import { keyringRequest, parseGoBool } from '@tribune/http-api';
import { partitionOfPool } from '@tribune/model';
import { messageOf } from '@tribune/platform';
import type { Query } from '@tribune/platform/http';
import { badRequest, serverError } from '@tribune/platform/http-error';
import type { KeyringResponse, MembershipApi } from '@tribune/protocol';
import type { Call } from '../../call';
import { empty, json, type Reply } from '../../reply';
import { Serves } from '../../route';
import { decodeBytes } from '../../decode-body';
import type { CatalogApiOptions } from '../../../wiring/options';
import { MEMBERSHIP, OPTIONS } from '../../../wiring/tokens';

type Change = 'install' | 'use' | 'remove';

type KeyringRow = Record<string, unknown>;

/** What the pools of one datacenter have answered. */
interface Pools {
  readonly rows: readonly KeyringRow[];
  readonly problems: readonly string[];
}

/** The gossip keys of the WAN pool and of the LAN pools of all datacenters. */
@Controller()
export class KeyringController {
  constructor(
    @Inject(MEMBERSHIP) private readonly membership: MembershipApi,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
    private readonly datacenters: Datacenters,
    private readonly remote: RemoteWrites,
  ) {}

  @Serves('GET /v1/operator/keyring')
  async list(call: Call): Promise<Reply> {
    const relayFactor = relayFactorOf(call.query);
    const isLocalOnly = localOnlyOf(call.query) ?? false;
    await call.caller.require(toRead.keyring());
    return json(await this.everywhere(call, Buffer.alloc(0), await this.run('list', '', relayFactor), isLocalOnly));
  }

  @Serves('POST /v1/operator/keyring')
  install(call: Call): Promise<Reply> {
    return this.change(call, 'install');
  }

  @Serves('PUT /v1/operator/keyring')
  use(call: Call): Promise<Reply> {
    return this.change(call, 'use');
  }

  @Serves('DELETE /v1/operator/keyring')
  remove(call: Call): Promise<Reply> {
    return this.change(call, 'remove');
  }

  private async change(call: Call, operation: Change): Promise<Reply> {
    const body = await call.body();
    const { Key } = decodeBytes(call, body, keyringRequest, true, 'Request decode failed: ');
    const relayFactor = relayFactorOf(call.query);
    if (localOnlyOf(call.query) === true) {
      throw badRequest('Invalid use of local-only: local-only can only be set for list requests');
    }
    await call.caller.require(toWrite.keyring());
    await this.everywhere(call, body, await this.run(operation, Key, relayFactor), false);
    return empty(200);
  }

  /** Servers only: a client agent is not in the WAN pool, so the keys of the two pools would diverge. */
  private async run(operation: 'list' | Change, key: string, relayFactor: number): Promise<readonly KeyringResponse[]> {
    const { tags } = await this.membership.localMember();
    if (tags.role !== 'consul') throw serverError('keyring operations must run against a server node');
    return wanFirst(await this.membership.keyring(operation, key, relayFactor));
  }

  /** Adds the LAN pools of the other datacenters to the responses of this one. Throws if any pool has failed. */
  private async everywhere(
    call: Call,
    body: Buffer,
    responses: readonly KeyringResponse[],
    isLocalOnly: boolean,
  ): Promise<readonly KeyringRow[]> {
    const { datacenter } = this.options;
    const staysHere = isLocalOnly || call.query.has('forwarded');
    const own = staysHere ? responses.filter(({ pool }) => pool === 'lan') : responses;
    const hasWan = own.some(({ pool }) => pool === 'wan');
    const others = hasWan ? (await this.datacenters.names()).filter((name) => name !== datacenter) : [];
    const all: readonly Pools[] = [
      { rows: own.map((response) => keyringRowJson(response, datacenter)), problems: keyringProblems(own, datacenter) },
      ...(await Promise.all(others.map((other) => this.poolsOf(other, call, body)))),
    ];
    const problems = all.flatMap((pools) => pools.problems);
    if (problems.length === 0) return all.flatMap(({ rows }) => rows);
    const errors = problems.length === 1 ? '1 error' : `${problems.length} errors`;
    throw serverError(`${errors} occurred:\n${problems.map((problem) => `\t* ${problem}\n`).join('')}\n`);
  }

  /** Consul's servers also answer for the WAN pool, which has been asked here. */
  private async poolsOf(datacenter: string, call: Call, body: Buffer): Promise<Pools> {
    const url = `/v1/operator/keyring?forwarded&relay-factor=${relayFactorOf(call.query)}`;
    try {
      const answer = await this.remote.pass(call, datacenter, body, url);
      const text = answer.body.bytes.toString();
      if (answer.status !== 200) throw new Error(text.trim());
      const rows = call.method === 'GET' ? (JSON.parse(text) as readonly KeyringRow[]) : [];
      return { rows: rows.filter(({ WAN }) => !WAN), problems: [] };
    } catch (error) {
      return { rows: [], problems: [`${datacenter} (LAN) error: ${messageOf(error)}`] };
    }
  }
}

/** The WAN pool first, as in Consul. */
const wanFirst = (responses: readonly KeyringResponse[]): readonly KeyringResponse[] =>
  [...responses].sort((a, b) => Number(b.pool === 'wan') - Number(a.pool === 'wan'));

/** Consul's limit of the relay factor. */
const RELAYS_MAX = 5;

/** `?relay-factor=`: number of members that also relay each response. */
function relayFactorOf(query: Query): number {
  const given = query.get('relay-factor');
  if (given === '') return 0;
  if (!/^[+-]?\d+$/.test(given)) {
    throw badRequest(`Error parsing relay factor: strconv.Atoi: parsing ${JSON.stringify(given)}: invalid syntax`);
  }
  const factor = Number(given);
  if (factor >= 0 && factor <= RELAYS_MAX) return factor;
  throw badRequest(`Invalid relay-factor: Relay factor must be in range: [0, ${RELAYS_MAX}]`);
}

/** `?local-only=`: the LAN pool only; undefined if not given. */
function localOnlyOf(query: Query): boolean | undefined {
  const given = query.get('local-only');
  if (given === '') return undefined;
  const value = parseGoBool(given);
  if (value !== undefined) return value;
  throw badRequest(`Error parsing local-only: strconv.ParseBool: parsing ${JSON.stringify(given)}: invalid syntax`);
}

/** `Messages` is present only if a member returned one. */
function keyringRowJson(response: KeyringResponse, datacenter: string): KeyringRow {
  const { pool, segment = '', messages, keys, primaryKeys, numNodes } = response;
  const partition = partitionOfPool(segment);
  return {
    WAN: pool === 'wan',
    Datacenter: datacenter,
    Segment: partition === undefined ? segment : '',
    ...(partition !== undefined && { Partition: partition }),
    ...(Object.keys(messages).length === 0 ? {} : { Messages: messages }),
    Keys: keys,
    PrimaryKeys: primaryKeys,
    NumNodes: numNodes,
  };
}

/** One error per failed pool, followed by the messages of its members. */
function keyringProblems(responses: readonly KeyringResponse[], datacenter: string): string[] {
  return responses.flatMap(({ pool, segment, error, messages }) => {
    if (error === undefined) return [];
    const partition = partitionOfPool(segment ?? '');
    const part = partition === undefined ? `segment: ${segment}` : `partition: ${partition}`;
    const lan = segment === undefined ? `${datacenter} (LAN)` : `${datacenter} (LAN) [${part}]`;
    const name = pool === 'wan' ? 'WAN' : lan;
    const memberErrors = Object.entries(messages).map(([member, message]) => `${member}: ${message}`);
    return [`${name} error: ${error}`, ...memberErrors];
  });
}
