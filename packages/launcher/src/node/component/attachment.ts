import type { AgentConfig } from '@tribune/config';
import { COMPONENT_GRACE_MS, LEVEL, versionRefusal } from '@tribune/model';
import { Changes, BUILD, sleep, until, type Readiness } from '@tribune/platform';
import type { ChannelSettings, ComponentReport, Detachment, OwnerWelcome } from '@tribune/protocol';
import { AttachmentState, OwnerStream } from '@tribune/protocol/node';
import type { AgentPorts } from '../../composition/composition';
import { securityAt } from '../../composition/piece-channel';
import { AgentSecurity } from '../../composition/security';
import { hasFiles } from '../shares';
import { FileCopy } from './file-copy';

/** What the components of this process tell their owner. */
export interface Reporter {
  report(): Pick<ComponentReport, 'hasStarted' | 'problem' | 'addresses' | 'errors' | 'refusals'>;
  setTokens(): Readonly<Record<string, string>>;
  /** Sends the audit events of the requests that the stop has ended. */
  flush?(): Promise<void> | undefined;
}

export interface AttachmentHooks {
  /** What this process has got from its owner is outdated, so it must start again. */
  readonly onOutdated: (reason: string) => void;
  readonly onLeft: () => void;
  readonly onFatal: (error: Error) => void;
}

const RETRY_MS = { lost: 250, refused: 1_000 };
/** At a stop, the last changes have this long to reach the owner. */
const STOP_MS = 1_000;
const STARTING: Reporter = {
  report: () => ({ hasStarted: false, problem: 'it is starting', addresses: {}, errors: [], refusals: [] }),
  setTokens: () => ({}),
};

/** Keeps a program attached to the owner of its node. It begins before the program's components, which need the node's state. */
export class Attachment {
  readonly security: AgentSecurity;
  readonly files: FileCopy;
  readonly changes = new Changes();
  readonly state: AttachmentState;
  stream: OwnerStream | undefined;
  reporter = STARTING;
  /** The last reload of the node that the components have applied. */
  reloadId: string | undefined;
  private readonly instance: string;
  private readonly stopping = new AbortController();
  private attempts: number;
  private absentSinceMs = -Infinity;
  private reason = '';

  constructor(
    private readonly config: AgentConfig,
    private readonly ports: Omit<AgentPorts, 'metrics'>,
    readonly hooks: AttachmentHooks,
  ) {
    const { clock, random, logger } = ports;
    this.security = new AgentSecurity(config, logger.child('tls'), clock);
    this.state = new AttachmentState(config.pieces.here.some(hasFiles));
    this.state.node.follow(() => this.changes.notify());
    this.instance = random.uuid();
    this.files = new FileCopy(random.uuid(), clock);
    // Replicas spread over the servers.
    this.attempts = random.integer(config.pieces.node.owners.length);
  }

  get address(): string {
    const { owners } = this.config.pieces.node;
    return owners[this.attempts % owners.length]!;
  }

  /** How long the node has been without this program's predecessor, unless it has long been missing. */
  get replacementMs(): number | undefined {
    const absentMs = this.ports.clock.monotonicMs() - this.absentSinceMs;
    return absentMs <= 2 * COMPONENT_GRACE_MS ? absentMs : undefined;
  }

  /** Attaches in the background, and resolves when the components can start. */
  start(): Promise<void> {
    this.run().catch(this.hooks.onFatal);
    return until(() => this.state.mayAct && !this.lacksAddress, this.changes.follow);
  }

  /** Makes the program start again, because what its components have got is no longer true. */
  outdate(reason: string): void {
    this.state.outdate();
    this.hooks.onOutdated(reason);
  }

  async stop(): Promise<void> {
    await Promise.all([this.files.settled(STOP_MS), this.reporter.flush?.()]);
    this.stopping.abort();
    this.stream?.end('this component has stopped');
  }

  /** This applies until the components start. */
  readiness(): Readiness {
    const { ownerPiece = 'the owner' } = this.config.pieces.node;
    if (this.lacksAddress && this.state.node.current)
      return { ready: false, reason: 'waiting for gossip, which has the address' };
    const reason = `waiting for ${ownerPiece} at ${this.address}${this.reason && `: ${this.reason}`}`;
    return this.security.explain({ ready: false, reason });
  }

  /** Returns the configuration with what only the node knows. */
  completed(config: AgentConfig): AgentConfig {
    const { inherits } = config.pieces.node;
    const state = this.state.node.last;
    if (!state || !inherits.includes('identity')) return config;
    const { nodeId, nodeName, address, wanAddress } = state;
    if (!inherits.includes('address') || address === '') return { ...config, nodeId, nodeName };
    const advertiseWanHost = config.keys.advertise_addr_wan === '' ? wanAddress || address : config.advertiseWanHost;
    return { ...config, nodeId, nodeName, advertiseHost: address, advertiseWanHost };
  }

  private get lacksAddress(): boolean {
    return this.config.pieces.node.inherits.includes('address') && !this.state.node.current?.address;
  }

  private get settings(): ChannelSettings {
    return { address: this.address, security: securityAt(this.config, this.security, this.address) };
  }

  private async run(): Promise<void> {
    const { signal } = this.stopping;
    for (; !signal.aborted; this.attempts++) {
      const detachment = await this.attempt();
      if (signal.aborted) return;
      this.state.ended(detachment);
      if (this.state.phase === 'outdated') return this.hooks.onOutdated(detachment.reason);
      this.log(detachment);
      this.changes.notify();
      await sleep(this.ports.clock, RETRY_MS[detachment.cause === 'lost' ? 'lost' : 'refused'], signal);
    }
  }

  private async attempt(): Promise<Detachment> {
    const { here, node, token, gatewayToken } = this.config.pieces;
    const hello = {
      kinds: here,
      version: BUILD.version,
      level: LEVEL,
      instance: this.instance,
      copy: this.files.id,
      isRunning: this.files.isLoaded,
      isStandby: this.state.isStandby,
      isReplica: node.isReplica,
      nodeName: node.inherits.includes('identity') ? this.config.keys.node_name : '',
      setTokens: this.reporter.setTokens(),
    };
    let loading: Promise<void> | undefined;
    const stream: OwnerStream = new OwnerStream(this.settings, token || gatewayToken, hello, {
      clock: this.ports.clock,
      report: () => this.reporter.report(),
      welcomed: (welcome) => (loading = this.load(welcome, stream).catch(this.hooks.onFatal)),
      received: (state) => this.state.phase === 'attached' && this.state.received(state),
      confirmed: () => {
        void this.files.flush();
        this.changes.notify();
      },
    });
    const detachment = await (this.stream = stream).ended;
    await loading;
    this.files.detach();
    return detachment;
  }

  private async load(welcome: OwnerWelcome, stream: OwnerStream): Promise<void> {
    const { clock, logger } = this.ports;
    const { version } = stream.state!.components.find(({ isOwner }) => isOwner) ?? BUILD;
    const refusal = versionRefusal('the owner of this node', version);
    if (refusal !== undefined) return stream.refuse(refusal);
    this.absentSinceMs = clock.monotonicMs() - welcome.absentMs;
    await this.files.attach(welcome, (files, durable) => stream.request({ writeFiles: { files, durable } }));
    logger.info('attached to the owner', { node: stream.state!.nodeName, address: this.address });
    this.reason = '';
    this.state.welcomed(stream.state!);
  }

  private log({ cause, reason }: Detachment): void {
    // The texts of failed connections differ from one attempt to the next.
    const isRepeated = cause === 'lost' ? this.reason !== '' : reason === this.reason;
    this.reason = reason;
    if (isRepeated) return;
    this.ports.logger[cause === 'lost' ? 'info' : 'warn']('waiting for the owner', { address: this.address, reason });
  }
}
