import type { AgentConfig } from '@tribune/config';
import {
  AdminServer,
  endProcess,
  eventLoopLag,
  foregroundClock,
  inSequence,
  messageOf,
  Metrics,
  systemClock,
  systemRandom,
  Telemetry,
  TELEMETRY_DEFAULTS,
  type LogSource,
  type Readiness,
  type Startable,
} from '@tribune/platform';
import { connectControl, type ControlApi } from '@tribune/protocol';
import { AgentTokenStore } from '../../composition/agent-token-store';
import type { Composition, CompositionInput } from '../../composition/composition';
import { AgentSecurity } from '../../composition/security';
import { LocalNode } from '../../node/local-node';
import { connectPieces } from '../../pieces/connect-pieces';
import { withFixedAddresses } from '../fixed-addresses';
import { securityAt } from '../../composition/piece-channel';
import { Supervisor } from '../../supervisor/supervisor';
import { certificateMetric } from '../../telemetry/certificate-metric';
import type { ProgramPorts, ProgramSettings } from './program';

/** Time for the answer to `PUT /v1/agent/leave` to reach its client. */
const ANSWER_GRACE_MS = 50;

/** The piece of a program, without what an agent does besides its pieces. */
export class ProgramRun implements Startable {
  private readonly config: AgentConfig;
  private readonly security: AgentSecurity;
  private readonly tokens: AgentTokenStore;
  private readonly composition: Composition;
  private readonly supervisor: Supervisor;
  private readonly admin: AdminServer;
  private readonly parts: Startable;
  private isStopping = false;

  constructor(
    { config, admin, controlAt }: ProgramSettings,
    private readonly logger: LogSource,
  ) {
    this.config = config;
    const { here, options } = config.pieces;
    const ports = { clock: systemClock, random: systemRandom, logger, metrics: new Metrics() };
    const api = options['catalog-api'];
    const telemetry = new Telemetry(ports, api?.telemetry ?? TELEMETRY_DEFAULTS);
    const control = controlAt === '' ? this.ownControl() : this.controlAt(controlAt);
    this.security = new AgentSecurity(config, logger);
    certificateMetric(ports.metrics, this.security);
    this.tokens = new AgentTokenStore({ given: config.accessControl.tokens, folder: undefined }, logger);
    const identity = { nodeId: config.nodeId, dataPath: config.keys.data_dir };
    const { security, tokens } = this;
    const node = new LocalNode({
      ...control,
      config,
      identity,
      ports,
      security,
      tokens,
      composition: () => this.composition,
      readiness: () => this.readiness(),
      prepareReload: async () => ({ problems: [], refusalsInPlaceOf: () => [], commit: () => control.reload() }),
    });
    const input: CompositionInput = {
      node,
      ...{ config, security: this.security, tokens: this.tokens, control },
      ownControl: {
        ...control,
        metrics: async (names) => ({ program: here.join(), readings: await ports.metrics.read(names) }),
      },
      identity,
      ports: { ...ports, telemetry },
      onFatal: (error) => this.fail(error),
    };
    this.composition = withFixedAddresses(input, connectPieces(input));
    this.supervisor = new Supervisor(this.composition.components, ports);
    this.admin = new AdminServer(admin, { metrics: ports.metrics, readiness: () => this.readiness() });
    this.parts = inSequence([
      eventLoopLag(ports.metrics, here[0]!),
      this.admin,
      ...(api ? [telemetry] : []),
      this.supervisor,
    ]);
  }

  get ports(): ProgramPorts {
    return { ...this.composition.listening(), admin: this.admin.port };
  }

  /** Rejects with the error of the piece itself, which can list several problems. */
  start(): Promise<void> {
    return this.parts.start().catch((error: Error) => Promise.reject(error.cause ?? error));
  }

  async stop(): Promise<void> {
    const leaves = this.config.leaveOnTerminate && this.readiness().ready;
    this.isStopping = true;
    if (leaves) await this.composition.membership.leave();
    await this.parts.stop();
    this.composition.close();
  }

  reloadCertificates(): void {
    try {
      this.security.reload(this.config);
      this.logger.info('certificates reloaded');
    } catch (error) {
      this.logger.error('certificates not reloaded, keeping the previous ones', { reason: messageOf(error) });
    }
  }

  private readiness(): Readiness {
    return this.isStopping ? { ready: false, reason: 'stopping' } : this.security.explain(this.supervisor.readiness());
  }

  /** At once: acknowledged writes are durable, and nothing may be sent after a failed write. */
  private fail(error: Error): void {
    this.logger.error('fatal error', { error });
    process.exit(1);
  }

  /** `leave` makes gossip leave, and ends this process. */
  private ownControl(): ControlApi {
    return {
      reload: async () => ['this front end has no configuration files: restart it with other flags'],
      setToken: () => Promise.reject(new Error('this front end takes its tokens from its environment')),
      leave: async () => {
        await this.composition.membership.leave();
        foregroundClock.setTimer(ANSWER_GRACE_MS, () => void this.stop().then(() => endProcess(0)));
      },
    };
  }

  /** That of the agent at `address`. This process uses new tokens, too. */
  private controlAt(address: string): ControlApi {
    const ask = <T>(call: (control: ControlApi) => Promise<T>): Promise<T> => {
      const control = connectControl({ address, security: securityAt(this.config, this.security, address) });
      return call(control).finally(() => control.close());
    };
    return {
      reload: () => ask((control) => control.reload()),
      leave: () => ask((control) => control.leave()),
      setToken: async (name, secret) => {
        await ask((control) => control.setToken(name, secret));
        this.tokens.set(name, secret);
      },
    };
  }
}
