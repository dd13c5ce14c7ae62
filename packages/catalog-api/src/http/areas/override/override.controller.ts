import { Controller, Inject } from '@nestjs/common';
import { may, toWrite, type Grant } from '@tribune/acl';
import { overrideRequest, quoteGo } from '@tribune/http-api';
import type { Clock } from '@tribune/platform';
import { badRequest, notFound } from '@tribune/platform/http-error';
import { overrideKind } from '@tribune/model';
import { Writes } from '@tribune/replica';
import { entries, overridesOn, type OverrideCommand, type ReadTables } from '@tribune/state-store';
import { isInTenant, localName, type StoredName, type Tenant } from '@tribune/tenancy';
import type { Evaluated } from '../../answers/content';
import { FILTERED } from '../../answers/read-access';
import { Reads } from '../../answers/reads';
import type { Call } from '../../call';
import { json, type Answering, type Reply } from '../../reply';
import { Serves } from '../../route';
import { decodeBytes } from '../../decode-body';
import { CLOCK } from '../../../wiring/tokens';
import { givenIndex } from '../../given-index';
import { unmetCondition } from '../../../core/calls/refusals';
import { changesOf, NOTHING_SET, overrideJson } from './override.json';

type Subject = Pick<OverrideCommand, 'node' | 'serviceId'>;

/** Maintenance, drain and weight of any instance or node, whatever its agent says. Consul has this only at the agent itself. */
@Controller()
export class OverrideController {
  constructor(
    private readonly writes: Writes,
    private readonly reads: Reads,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  @Serves('PUT /v1/catalog/instance/{node}/{service}')
  async setInstance(call: Call): Promise<Reply> {
    return this.set(call, instanceOf(call));
  }

  @Serves('DELETE /v1/catalog/instance/{node}/{service}')
  async resetInstance(call: Call): Promise<Reply> {
    return this.write(call, { type: 'override', ...instanceOf(call), ...NOTHING_SET });
  }

  @Serves('PUT /v1/catalog/node/{node}')
  async setNode(call: Call): Promise<Reply> {
    return this.set(call, { node: call.qualifyNode(call.requiredTail('Missing node name')) });
  }

  @Serves('DELETE /v1/catalog/node/{node}')
  async resetNode(call: Call): Promise<Reply> {
    return this.write(call, {
      type: 'override',
      node: call.qualifyNode(call.requiredTail('Missing node name')),
      ...NOTHING_SET,
    });
  }

  /** What is set for a node and its instances. */
  @Serves('GET /v1/catalog/overrides/{node}')
  list(call: Call): Answering | Promise<Answering> {
    const node = call.qualifyNode(call.requiredTail('Missing node name'));
    const topics = [
      { kind: 'node', node },
      { kind: 'entries', of: overrideKind(node) },
    ] as const;
    const { tenant } = call;
    const evaluate = (tables: ReadTables, grant: Grant): Evaluated => overridesFor(tables, node, tenant, grant);
    return this.reads.serve(call, { topics, access: FILTERED, family: 'discovery', evaluate });
  }

  private async set(call: Call, subject: Subject): Promise<Reply> {
    const changes = changesOf(decodeBytes(call, await call.body(), overrideRequest, true), this.clock.wallMs());
    return this.write(call, { type: 'override', ...subject, ...changes });
  }

  private async write(call: Call, command: OverrideCommand): Promise<Reply> {
    const cas = givenIndex(call);
    if (await this.writes.ask({ ...command, cas }, call.caller)) return json(true);
    const { node, serviceId } = command;
    const onNode = `node ${quoteGo(localName(node))}`;
    const what = serviceId === undefined ? onNode : `service ID ${quoteGo(localName(serviceId))} on ${onNode}`;
    throw cas === undefined
      ? notFound(`Unknown ${what}`)
      : unmetCondition(`Somebody else has changed or removed the ${what} meanwhile.`);
  }
}

/** `<node>/<service id>`: an id can contain slashes. */
function instanceOf(call: Call): Required<Subject> {
  const { tail } = call;
  const slash = tail.indexOf('/');
  if (slash < 1 || slash === tail.length - 1) throw badRequest('Missing node name or service ID: <node>/<service ID>');
  return { node: call.qualifyNode(tail.slice(0, slash)), serviceId: call.qualify(tail.slice(slash + 1)) };
}

/** What is set for an instance that is not there is only for those who may write its node. */
function overridesFor(tables: ReadTables, node: StoredName, tenant: Tenant, { authorizer }: Grant): Evaluated {
  const { index, watch } = entries(tables, overrideKind(node));
  // The index of the entries ends with the last one, which changes one of these tables.
  const others = ['nodes', 'services', 'checks'].map((table) => tables.indexes.get(table));
  const isVisible = (id: StoredName): boolean =>
    (id === '' ? tables.nodes.get(node) : tables.services.get(node, id)) !== undefined ||
    may(authorizer, toWrite.node(node));
  const visible = [...overridesOn(tables, node)].filter(
    ([id]) => (id === '' || isInTenant(tenant, id)) && isVisible(id),
  );
  const value = visible.map(([id, override]) => ({
    ...overrideJson(localName(tables.services.get(node, id)?.id ?? id), override),
    ModifyIndex: tables.entries.get(overrideKind(node), id)!.modifyIndex,
  }));
  return {
    index: Math.max(index, ...others),
    watch: [...watch, `node/${node.toLowerCase()}`],
    content: { kind: 'json', value },
  };
}
