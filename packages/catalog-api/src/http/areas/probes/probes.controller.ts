import { Controller, Inject } from '@nestjs/common';
import { toRead } from '@tribune/acl';
import type { Metrics } from '@tribune/platform';
import type { Telemetry } from '@tribune/telemetry';
import { DEFAULT_NAME, inPartition } from '@tribune/tenancy';
import type { Call } from '../../call';
import { bytes, text, type Reply } from '../../reply';
import { Serves } from '../../route';
import { shownMetrics } from '../../shown-metrics';
import type { AgentControl, CatalogApiOptions } from '../../../wiring/options';
import { CONTROL, METRICS, OPTIONS, TELEMETRY } from '../../../wiring/tokens';

/** Liveness, readiness and Prometheus metrics of the agent. A standalone service has them on platform's AdminServer. */
@Controller()
export class ProbesController {
  constructor(
    @Inject(CONTROL) private readonly control: AgentControl,
    @Inject(METRICS) private readonly metrics: Metrics,
    @Inject(TELEMETRY) private readonly telemetry: Telemetry,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
  ) {}

  /** Liveness probe. */
  @Serves('GET /healthz')
  alive(): Reply {
    return text(200, 'ok\n');
  }

  /** Readiness probe; the body has the reason if not ready. */
  @Serves('GET /readyz')
  ready(): Reply {
    const state = this.control.readiness?.() ?? { ready: true };
    return state.ready ? text(200, 'ready\n') : text(503, `${state.reason}\n`);
  }

  /** The same as `/v1/agent/metrics`, with the same permission. */
  @Serves('GET /metrics')
  async scrape(call: Call): Promise<Reply> {
    await call.caller.require(toRead.agent(inPartition(this.options.partition ?? DEFAULT_NAME, this.options.nodeName)));
    return bytes(
      'text/plain; version=0.0.4; charset=utf-8',
      (await this.metrics.expose(await shownMetrics(call))) + (await this.telemetry.expose()),
    );
  }
}
