import { Controller, Inject } from '@nestjs/common';
import { may, toRead, type Authorizer } from '@tribune/acl';
import type { Clock } from '@tribune/platform';
import type { ReadTables, View } from '@tribune/state-store';
import { ANY_NAMESPACE, isInTenant, localName, tenantOf, type StoredName } from '@tribune/tenancy';
import type { Content } from '../../answers/content';
import { serveDiscovery } from '../../answers/discovery';
import { CATALOG } from '../../../core/catalog/topics';
import { Reads, type ReadSpec } from '../../answers/reads';
import type { Call } from '../../call';
import type { Answering } from '../../reply';
import { Serves } from '../../route';
import { timeJson } from '../journal/entry.json';
import type { QueryRun } from '../../../core/queries/query-run';
import { CLOCK, VIEW } from '../../../wiring/tokens';
import { catalogVersion } from '../ui/whole-catalog';
import { LastHour } from './last-hour';
import { minuteOf, type HealthRecords } from './recall';

/** Of the answers. */
const MEMBERS = { services: 'Services', nodes: 'Nodes' } as const;

/** Whether a token may know the health of something: it must be allowed to read all that this consists of. */
type MayKnow = (authorizer: Authorizer, tables: ReadTables, name: StoredName) => boolean;

const mayKnowService: MayKnow = (authorizer, { services }, name) =>
  may(authorizer, toRead.service(name)) && services.named(name).every(({ node }) => may(authorizer, toRead.node(node)));

const mayKnowNode: MayKnow = (authorizer, { services }, name) =>
  may(authorizer, toRead.node(name)) &&
  services.onNode(name).every(({ service }) => may(authorizer, toRead.service(service)));

/** The order of a recording depends on when it began, which differs between servers. */
const byName = <T>(map: ReadonlyMap<string, T>): Map<string, T> =>
  new Map([...map.keys()].sort().map((name) => [name, map.get(name)!]));

/** The last hour of health in a short form, for lists of thousands of services or nodes. */
@Controller()
export class LastHourController {
  constructor(
    private readonly lastHour: LastHour,
    private readonly reads: Reads,
    @Inject(VIEW) private readonly view: View,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  @Serves('GET /v1/health/timeline/services')
  services(call: Call): Answering | Promise<Answering> {
    return this.serve(call, 'services', mayKnowService);
  }

  @Serves('GET /v1/health/timeline/nodes')
  nodes(call: Call): Answering | Promise<Answering> {
    return this.serve(call, 'nodes', mayKnowNode);
  }

  private serve(call: Call, of: keyof HealthRecords, mayKnow: MayKnow): Answering | Promise<Answering> {
    const { tenant } = call;
    const isOwn = (name: StoredName): boolean =>
      of === 'nodes' ? tenantOf(name).partition === tenant.partition : isInTenant(tenant, name);
    const keyOf = (name: StoredName): string =>
      tenant.namespace === ANY_NAMESPACE ? `${tenantOf(name).namespace}/${localName(name)}` : localName(name);
    const evaluate: ReadSpec['evaluate'] = (tables, { authorizer }) => {
      const isVisible = (name: StoredName): boolean =>
        isOwn(name) && (authorizer.isUnlimited || mayKnow(authorizer, this.view.tables, name));
      return {
        ...catalogVersion(tables),
        content: { kind: 'deferred', make: (run) => this.list(of, isVisible, keyOf, run) },
      };
    };
    // Answers are kept for a minute at most: their start moves.
    const variant = `${minuteOf(this.clock.wallMs())} ${this.lastHour.hasWeek}`;
    return serveDiscovery(this.reads, call, evaluate, CATALOG, variant);
  }

  private async list(
    of: keyof HealthRecords,
    isVisible: (name: StoredName) => boolean,
    keyOf: (name: StoredName) => string,
    run: QueryRun,
  ): Promise<Content> {
    const { start, changed, earlier } = await this.lastHour.pulses(of);
    const pulses = new Map<string, string>();
    await run.each(changed, ({ name, runs }) => {
      if (isVisible(name)) pulses.set(keyOf(name), runs.text(start));
    });
    const calmFor = new Map<string, number>();
    await run.each(earlier, ({ name, minute }) => {
      if (isVisible(name)) calmFor.set(keyOf(name), start - minute);
    });
    const members = { Start: timeJson(start * 60_000), [MEMBERS[of]]: byName(pulses), CalmFor: byName(calmFor) };
    return { kind: 'members', members };
  }
}
