import { telemetryOptionsOf, type AgentConfig } from '@tribune/config';
import { hostMetrics, messageOf, processMetrics, type Readiness } from '@tribune/platform';
import { Telemetry } from '@tribune/telemetry';
import { MetricsPush } from '@tribune/telemetry/push';
import { InlineComponent } from '../components/component';
import type { AgentHooks, AgentPorts } from '../composition/composition';
import type { AgentIdentity } from '../options/identity';
import { Family } from '../processes/family';
import { Supervisor } from '../supervisor/supervisor';
import type { RunningAgent } from './agent';

/** With `layout = "processes"`, the agent runs no piece itself. It starts a program for each, and passes its signals on to them. */
export class SupervisingAgent implements RunningAgent {
  readonly processes: Family;
  private readonly telemetry: Telemetry;
  private readonly supervisor: Supervisor;

  constructor(
    config: AgentConfig,
    identity: AgentIdentity,
    private readonly ports: AgentPorts,
    hooks: AgentHooks,
  ) {
    const family = (this.processes = new Family(config, identity, ports, hooks, (next) => this.use(next)));
    const telemetry = (this.telemetry = new Telemetry(ports, telemetryOptionsOf(config)));
    family.shareTelemetry(telemetry);
    if (config.telemetry.hasHostMetrics) hostMetrics(ports.metrics, identity.dataPath);
    const { all, node } = family.own.pieces;
    const push = (): MetricsPush =>
      new MetricsPush(config.metricsPush, { ...ports, telemetry, logger: ports.logger.child('metrics') });
    this.supervisor = new Supervisor(
      [
        ...[...new Set([node.ownerPiece!, ...all])].map((name) => family.of(name)),
        new InlineComponent('process-metrics', () => processMetrics(ports.metrics)),
        new InlineComponent('telemetry', () => telemetry),
        new InlineComponent('metrics-push', push),
      ],
      ports,
    );
  }

  get inForce(): AgentConfig {
    return this.processes.inForce;
  }

  start(): Promise<void> {
    return this.supervisor.start();
  }

  async stop(): Promise<void> {
    await this.supervisor.stop();
    this.processes.close();
  }

  readiness(): Readiness {
    return this.supervisor.readiness();
  }

  metricsText(): Promise<string> {
    return this.telemetry.text();
  }

  async reload(): Promise<readonly string[]> {
    try {
      return (await this.owner.reload()) ?? [];
    } catch (error) {
      const problems = [messageOf(error)];
      this.ports.logger.error('reload failed, keeping the previous configuration', { problems });
      return problems;
    }
  }

  async leave(): Promise<void> {
    await this.owner.leave();
  }

  async announceRestart(): Promise<void> {
    try {
      await this.processes.callsOf('gossip').announceRestart();
    } catch (error) {
      this.ports.logger.warn('the restart was not announced', { reason: messageOf(error) });
    }
  }

  private get owner(): ReturnType<Family['callsOf']> {
    return this.processes.callsOf(this.processes.own.pieces.node.ownerPiece!);
  }

  private use(config: AgentConfig): void {
    this.processes.use(config);
    this.ports.logger.setLevel(config.log.level);
    this.telemetry.reload(telemetryOptionsOf(config));
  }
}
