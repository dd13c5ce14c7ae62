import { Controller, Inject } from '@nestjs/common';
import type { Clock } from '@tribune/platform';
import { frozenTables, nodeChecks, serviceHealth, type ReadTables, type View } from '@tribune/state-store';
import { serveDiscovery } from '../../answers/discovery';
import { CATALOG } from '../../../core/catalog/topics';
import { Reads, type ReadSpec } from '../../answers/reads';
import type { Call } from '../../call';
import type { Answering } from '../../reply';
import { Serves } from '../../route';
import { catalogVersion } from '../ui/whole-catalog';
import { CLOCK, VIEW } from '../../../wiring/tokens';
import { minuteOf } from './recall';
import { spanOf } from './span';
import { TimelineService, type Span } from './timeline.service';

/** How the health of one service or node has changed. */
@Controller()
export class TimelineController {
  constructor(
    private readonly timelines: TimelineService,
    private readonly reads: Reads,
    @Inject(VIEW) private readonly view: View,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  @Serves('GET /v1/health/timeline/service/{service}')
  service(call: Call): Answering | Promise<Answering> {
    const name = call.qualify(call.requiredTail('Missing service name'));
    const spanFor = this.spansOf(call);
    return this.serve(call, (tables) => {
      const own = serviceHealth(tables, name);
      const proxies = serviceHealth(tables, name, { connect: true, withoutGateways: true });
      const [index, watch] = [Math.max(own.index, proxies.index), [...own.watch, ...proxies.watch]];
      const span = spanFor(tables);
      return { index, watch, content: { kind: 'deferred', make: (run) => this.timelines.ofService(name, span, run) } };
    });
  }

  @Serves('GET /v1/health/timeline/node/{node}')
  node(call: Call): Answering | Promise<Answering> {
    const name = call.qualifyNode(call.requiredTail('Missing node name'));
    const spanFor = this.spansOf(call);
    return this.serve(call, (tables) => {
      const { index } = catalogVersion(tables);
      const { watch } = nodeChecks(tables, name);
      const span = spanFor(tables);
      return { index, watch, content: { kind: 'deferred', make: (run) => this.timelines.ofNode(name, span, run) } };
    });
  }

  /** Answers are kept for a minute at most: their start moves. */
  private serve(call: Call, evaluate: ReadSpec['evaluate']): Answering | Promise<Answering> {
    return serveDiscovery(this.reads, call, evaluate, CATALOG, String(minuteOf(this.clock.wallMs())));
  }

  /** What is read later belongs to the tables as they are now. */
  private spansOf({ query, caller, tenant, hasTenants }: Call): (tables: ReadTables) => Span {
    const spanMs = spanOf(query, '6h');
    return (tables) => ({
      tables: frozenTables(tables),
      revision: this.view.revision,
      startMs: this.clock.wallMs() - spanMs,
      token: caller.token,
      tenant,
      hasTenants,
    });
  }
}
