import { Controller, Inject } from '@nestjs/common';
import { toRead } from '@tribune/acl';
import { coordinateRequest } from '@tribune/http-api';
import { serverError } from '@tribune/platform/http-error';
import type { MembershipApi } from '@tribune/protocol';
import { Writes } from '@tribune/replica';
import { coordinates } from '@tribune/state-store';
import { FILTERED, needs, type Evaluate, type ReadAccess } from '../../answers/read-access';
import { checkDatacenter, Reads } from '../../answers/reads';
import type { Call } from '../../call';
import { empty, json, type Answering, type Reply } from '../../reply';
import { Serves } from '../../route';
import { decodeBody } from '../../decode-body';
import type { CatalogApiOptions } from '../../../wiring/options';
import { MEMBERSHIP, OPTIONS } from '../../../wiring/tokens';
import { coordinateRowJson, coordJson } from './coordinate.json';

/** Every coordinate in a datacenter has this many dimensions (Vivaldi as Serf configures it). */
const DIMENSIONS = 8;

/** Network coordinates: of local nodes from the catalog, of servers in other datacenters from the WAN pool. */
@Controller()
export class CoordinateController {
  constructor(
    private readonly reads: Reads,
    private readonly writes: Writes,
    @Inject(MEMBERSHIP) private readonly membership: MembershipApi,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
  ) {}

  @Serves('GET /v1/coordinate/datacenters')
  async datacenters(): Promise<Reply> {
    const members = await this.membership.members('wan');
    const byDatacenter = new Map<string, object[]>();
    for (const { name, tags } of members) {
      const coordinate = await this.membership.coordinate('wan', name);
      const datacenter = tags.dc ?? '';
      if (!coordinate || datacenter === '') continue;
      const node = name.endsWith(`.${datacenter}`) ? name.slice(0, -datacenter.length - 1) : name;
      const rows = byDatacenter.get(datacenter) ?? [];
      byDatacenter.set(datacenter, [...rows, { Node: node, Segment: '', Coord: coordJson(coordinate) }]);
    }
    const names = [...byDatacenter.keys()].sort();
    return json(names.map((name) => ({ Datacenter: name, AreaID: 'wan', Coordinates: byDatacenter.get(name) })));
  }

  @Serves('GET /v1/coordinate/nodes')
  nodes(call: Call): Answering | Promise<Answering> {
    const segment = segmentOf(call);
    return this.read(call, FILTERED, (tables) => {
      const { index, watch, value } = coordinates(tables);
      return {
        index,
        watch,
        content: { kind: 'json', value: value.filter(segment).map((row) => coordinateRowJson(row, call.hasTenants)) },
      };
    });
  }

  /** 404 without a body when the node has none. */
  @Serves('GET /v1/coordinate/node/{node}')
  node(call: Call): Answering | Promise<Answering> {
    const segment = segmentOf(call);
    const node = call.qualifyNode(call.tail);
    return this.read(call, needs(toRead.node(node)), (tables) => {
      const { index, watch, value } = coordinates(tables, node);
      const rows = value.filter(segment).map((row) => coordinateRowJson(row, call.hasTenants));
      return { index, watch, content: rows.length === 0 ? { kind: 'notFound' } : { kind: 'json', value: rows } };
    });
  }

  @Serves('PUT /v1/coordinate/update')
  async update(call: Call): Promise<Reply> {
    const { limits, datacenter } = this.options;
    const request = await decodeBody(call, coordinateRequest, { bytesMax: limits.bodyBytesMax, isStrict: true });
    checkDatacenter(request.Datacenter, datacenter);
    const { Segment: segment, Coord: coord } = request;
    const node = call.qualifyNode(request.Node, call.tenantWith(request));
    const vec = coord?.Vec ?? [];
    const numbers = [...vec, coord?.Error ?? 0, coord?.Adjustment ?? 0, coord?.Height ?? 0];
    if (!coord || vec.length !== DIMENSIONS) throw serverError('incompatible coordinate');
    if (!numbers.every(Number.isFinite)) throw serverError('invalid coordinate');
    const { Error: error, Adjustment: adjustment, Height: height } = coord;
    await this.writes.ask(
      { type: 'coordinate-update', updates: [{ node, segment, vec, error, adjustment, height }] },
      call.caller,
    );
    return empty(200);
  }

  private read(call: Call, access: ReadAccess, evaluate: Evaluate): Answering | Promise<Answering> {
    return this.reads.serve(call, { topics: [{ kind: 'catalog' }], access, family: 'session', evaluate });
  }
}

function segmentOf(call: Call): (row: { readonly segment: string }) => boolean {
  if (!call.query.has('segment')) return () => true;
  const wanted = call.query.get('segment');
  return ({ segment }) => segment === wanted;
}
