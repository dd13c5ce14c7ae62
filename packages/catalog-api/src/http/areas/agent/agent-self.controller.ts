import { Controller, Inject } from '@nestjs/common';
import { toRead } from '@tribune/acl';
import { BUILD, jsonLine, textLine, type Clock, type LogSource, type Metrics } from '@tribune/platform';
import { badRequest, serverError } from '@tribune/platform/http-error';
import type { AgentApi } from '@tribune/protocol';
import type { Telemetry } from '@tribune/telemetry';
import type { Call } from '../../call';
import { bytes, empty, json, type Reply } from '../../reply';
import { Serves } from '../../route';
import { shownMetrics } from '../../shown-metrics';
import type { AgentControl, CatalogApiOptions } from '../../../wiring/options';
import { AGENT, CLOCK, CONTROL, LOG_SOURCE, METRICS, OPTIONS, TELEMETRY } from '../../../wiring/tokens';
import { agentMetricsJson } from './agent-metrics.json';
import { metricsStream } from './metrics-stream';
import { AgentSelfService } from './agent-self.service';
import { hostFacts } from './host-facts';
import { logLevelOf, logLines } from './log-stream';
import { enableFlag, outcomeReply } from './agent-request';
import { LocalAccess } from './local-access';

/** The agent process: configuration, version, host, metrics, log stream, reload and maintenance mode. */
@Controller()
export class AgentSelfController {
  constructor(
    private readonly self: AgentSelfService,
    @Inject(AGENT) private readonly agent: AgentApi,
    @Inject(CONTROL) private readonly control: AgentControl,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
    @Inject(METRICS) private readonly metrics: Metrics,
    @Inject(TELEMETRY) private readonly telemetry: Telemetry,
    @Inject(LOG_SOURCE) private readonly log: LogSource,
    @Inject(CLOCK) private readonly clock: Clock,
    private readonly access: LocalAccess,
  ) {}

  @Serves('GET /v1/agent/self')
  async get(call: Call): Promise<Reply> {
    await this.access.require(call.caller, 'read');
    return json(await this.self.self(call.hasTenants));
  }

  @Serves('GET /v1/agent/host')
  async host(call: Call): Promise<Reply> {
    await call.caller.require(toRead.operator());
    return json(await hostFacts('/', this.clock.wallMs()));
  }

  @Serves('GET /v1/agent/version')
  version({ hasTenants }: Call): Reply {
    // Consul names its editions in the same place, as in `1.22.7+ent`.
    const HumanVersion = `${this.options.version}+${hasTenants ? 'ent.' : ''}tribune.${BUILD.version.replace('+', '.')}`;
    return json({ SHA: BUILD.revision, BuildDate: BUILD.date, HumanVersion, FIPS: '' });
  }

  @Serves('GET /v1/agent/metrics')
  async readMetrics(call: Call): Promise<Reply> {
    await this.access.require(call.caller, 'read');
    const isShown = await shownMetrics(call);
    const wantsOpenMetrics = (call.header('accept') ?? '').includes('application/openmetrics-text');
    if (call.query.get('format') !== 'prometheus' && !wantsOpenMetrics) {
      return json(await agentMetricsJson(this.metrics, this.telemetry, isShown));
    }
    if (!(this.options.telemetry.retentionMs > 0)) {
      return empty(200, ['X-Consul-Reason', 'Prometheus is not enabled since its retention time is not positive']);
    }
    return bytes(
      'text/plain; version=0.0.4; charset=utf-8',
      (await this.metrics.expose(isShown)) + (await this.telemetry.expose()),
    );
  }

  @Serves('GET /v1/agent/metrics/stream')
  async streamMetrics(call: Call): Promise<Reply> {
    const guard = await call.guard(this.access.ofStreams);
    const read = async (): Promise<object> => agentMetricsJson(this.metrics, this.telemetry, await shownMetrics(call));
    const chunks = guard.stream(call.signal, (signal) => metricsStream(read, this.clock, signal));
    return { status: 200, headers: [], body: { kind: 'stream', chunks } };
  }

  @Serves('GET /v1/agent/monitor')
  async monitor(call: Call): Promise<Reply> {
    const guard = await call.guard(this.access.ofStreams);
    const given = call.query.get('loglevel');
    const level = logLevelOf(given);
    if (!level) throw badRequest(`Unknown log level: ${given}`);
    const format = call.query.has('logjson') ? jsonLine : textLine;
    const chunks = guard.stream(call.signal, (signal) => logLines(this.log, level, format, signal));
    return { status: 200, headers: [], body: { kind: 'stream', chunks } };
  }

  @Serves('PUT /v1/agent/reload')
  async reload(call: Call): Promise<Reply> {
    await this.access.require(call.caller, 'write');
    const problems = await this.control.reload();
    if (problems.length > 0) throw serverError(problems.join('\n'));
    return empty(200);
  }

  @Serves('PUT /v1/agent/maintenance')
  async maintenance(call: Call): Promise<Reply> {
    const enable = enableFlag(call);
    await this.access.requireNode(call.caller);
    return outcomeReply(await this.agent.nodeMaintenance(enable, call.query.get('reason'), call.caller));
  }
}
