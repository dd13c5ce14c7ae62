import type { AgentConfig } from '@tribune/config';
import { ATTACH_LEVEL, COMPONENT_GRACE_MS, LEVEL } from '@tribune/model';
import { Changes, BUILD, messageOf, sleep, until, type Readiness } from '@tribune/platform';
import type { ChannelSettings, ComponentReport, Detachment, OwnerWelcome } from '@tribune/protocol';
import { releasedLevelAt } from '@tribune/protocol/node';
import type { AgentPorts } from '../../composition/composition';
import { securityAt } from '../../composition/piece-channel';
import { AgentSecurity } from '../../composition/security';
import { hasFiles } from '../shares';
import { AttachmentState } from './attachment-state';
import { FileCopy } from './file-copy';
import { OwnerStream } from './owner-stream';
import { Volume } from './volume';

/** What the components of this process tell their owner. */
export interface Reporter {
  report(): Pick<ComponentReport, 'hasStarted' | 'problem' | 'addresses' | 'errors' | 'refusals'>;
  setTokens(): Readonly<Record<string, string>>;
}

export interface AttachmentHooks {
  /** What this process has got from its owner is outdated, so it must start again. */
  readonly onOutdated: (reason: string) => void;
  readonly onLeft: () => void;
  readonly onFatal: (error: Error) => void;
}

const RETRY_MS = { detached: 250, refused: 1_000, alone: 3_000 };
/** At a stop, the last changes have this long to reach the owner. */
const STOP_MS = 1_000;
const STARTING: Reporter = {
  report: () => ({ hasStarted: false, problem: 'it is starting', addresses: {}, errors: [], refusals: [] }),
  setTokens: () => ({}),
};

/** Keeps a program attached to the owner of its node. It begins before the program's components, which need the node's state. */
export class Attachment {
  readonly security: AgentSecurity;
  readonly volume: Volume | undefined;
  readonly files: FileCopy;
  readonly changes = new Changes();
  readonly state: AttachmentState;
  stream: OwnerStream | undefined;
  /** While `gossip` is alone: the level of its `raft-core`. */
  ownerLevel = LEVEL;
  reporter = STARTING;
  /** The last reload of the node that the components have applied. */
  reloadId: string | undefined;
  private readonly instance: string;
  private readonly stopping = new AbortController();
  private attempts: number;
  private absentSinceMs = -Infinity;
  private isOwnerAway = false;
  private reason = '';

  constructor(
    private readonly config: AgentConfig,
    private readonly ports: Omit<AgentPorts, 'metrics'>,
    readonly hooks: AttachmentHooks,
  ) {
    const { clock, random, logger } = ports;
    this.security = new AgentSecurity(config, logger.child('tls'), clock);
    this.volume = Volume.of(config);
    const kept = config.pieces.here.some(hasFiles) ? this.volume : undefined;
    this.state = new AttachmentState(config.pieces.here.some(hasFiles));
    this.state.node.follow(() => this.changes.notify());
    this.instance = random.uuid();
    this.files = new FileCopy(kept?.copyId ?? random.uuid(), kept, clock);
    // Replicas spread over the servers.
    this.attempts = random.integer(config.pieces.owners.length);
  }

  get address(): string {
    const { owners } = this.config.pieces;
    return owners[this.attempts % owners.length]!;
  }

  get isStateless(): boolean {
    return this.state.node.last !== undefined && this.volume === undefined;
  }

  /** How long the node has been without this program's predecessor, unless it has long been missing. */
  get replacementMs(): number | undefined {
    const absentMs = this.ports.clock.monotonicMs() - this.absentSinceMs;
    return absentMs <= 2 * COMPONENT_GRACE_MS ? absentMs : undefined;
  }

  /** Attaches in the background, and resolves when the components can start. */
  start(): Promise<void> {
    this.run().catch(this.hooks.onFatal);
    return until(() => ['attached', 'alone'].includes(this.state.phase) && !this.lacksAddress, this.changes.follow);
  }

  /** Makes the program start again, because what its components have got is no longer true. */
  outdate(reason: string): void {
    this.state.outdate();
    this.hooks.onOutdated(reason);
  }

  async stop(): Promise<void> {
    await this.files.settled(STOP_MS);
    this.stopping.abort();
    this.stream?.end('this component has stopped');
  }

  /** This applies until the components start. Released layouts may start `raft-core` only once `gossip` is ready. */
  readiness(): Readiness {
    const { here, hasFixedAddresses, ownerPiece = 'the owner' } = this.config.pieces;
    if (hasFixedAddresses && here.join() === 'gossip' && this.isOwnerAway) return { ready: true };
    if (this.lacksAddress && this.state.node.current)
      return { ready: false, reason: 'waiting for gossip, which has the address' };
    const reason = `waiting for ${ownerPiece} at ${this.address}${this.reason && `: ${this.reason}`}`;
    return this.security.explain({ ready: false, reason });
  }

  /** Returns the configuration with what only the node knows. */
  completed(config: AgentConfig): AgentConfig {
    const state = this.state.node.last;
    if (!state || config.pieces.role === 'replica') return config;
    const { nodeId, nodeName, address, wanAddress } = state;
    if (config.pieces.hasFixedAddresses) return { ...config, nodeId };
    if (!this.takesAddress || address === '') return { ...config, nodeId, nodeName };
    const advertiseWanHost = config.keys.advertise_addr_wan === '' ? wanAddress || address : config.advertiseWanHost;
    return { ...config, nodeId, nodeName, advertiseHost: address, advertiseWanHost };
  }

  /** `health-runner` registers the node, whose address is that of `gossip`. */
  private get takesAddress(): boolean {
    const { pieces, keys } = this.config;
    const isApart = pieces.here.includes('health-runner') && !pieces.here.includes('gossip');
    return isApart && !pieces.hasFixedAddresses && keys.advertise_addr === '';
  }

  private get lacksAddress(): boolean {
    return this.takesAddress && !this.state.node.current?.address;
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
      this.isOwnerAway = detachment.cause === 'lost';
      if (this.mayRunAlone(detachment)) await this.runAlone(detachment);
      this.log(detachment);
      this.changes.notify();
      const pause = this.state.phase === 'alone' ? 'alone' : this.isOwnerAway ? 'detached' : 'refused';
      await sleep(this.ports.clock, RETRY_MS[pause], signal);
    }
  }

  private async attempt(): Promise<Detachment> {
    const { here, role, hasFixedAddresses, token, gatewayToken } = this.config.pieces;
    const hello = {
      kinds: here,
      version: BUILD.version,
      level: LEVEL,
      instance: this.instance,
      copy: this.files.id,
      isRunning: this.files.isLoaded,
      isStandby: this.state.isStandby,
      isReplica: role === 'replica',
      hasVolume: this.volume !== undefined,
      nodeName: hasFixedAddresses || role === 'replica' ? '' : this.config.keys.node_name,
      setTokens: this.reporter.setTokens(),
    };
    let loading: Promise<void> | undefined;
    const stream: OwnerStream = new OwnerStream(this.settings, token || gatewayToken, hello, {
      clock: this.ports.clock,
      report: () => ({ ...this.reporter.report(), isSaved: this.files.isSaved }),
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
    this.absentSinceMs = clock.monotonicMs() - welcome.absentMs;
    this.volume?.compareWith(welcome.directoryId);
    await this.files.attach(welcome, (files, durable) => stream.request({ writeFiles: { files, durable } }));
    logger.info('attached to the owner', { node: stream.state!.nodeName, address: this.address });
    this.reason = '';
    this.state.welcomed(stream.state!);
  }

  /** A DNS gateway may have no owner at all. It waits for one only if it would lack its token. */
  private mayRunAlone({ cause }: Detachment): boolean {
    const { pieces, accessControl, keys, isDev } = this.config;
    if (!pieces.hasFixedAddresses || cause === 'standby') return false;
    if (cause !== 'lost') return this.files.isLoaded || !!this.volume || isDev || !pieces.here.some(hasFiles);
    const hasOwn = [accessControl.tokens, keys.acl.token_files].some((tokens) => tokens.dns || tokens.default);
    const expectsToken = accessControl.isEnabled && !hasOwn && pieces.token + pieces.gatewayToken !== '';
    return pieces.here.join() === 'dns-gateway' && !this.state.node.last && !expectsToken;
  }

  private async runAlone({ cause }: Detachment): Promise<void> {
    if (this.config.pieces.here.includes('gossip')) {
      const level = cause === 'denied' ? ATTACH_LEVEL : await releasedLevelAt(this.settings).catch(messageOf);
      if (typeof level === 'string')
        return this.ports.logger.debug('raft-core has not told its level', { reason: level });
      this.ownerLevel = level;
    }
    await this.files.loadAlone();
    this.state.runAlone();
  }

  private log({ cause, reason: given }: Detachment): void {
    const { logger } = this.ports;
    const isAlone = this.state.phase === 'alone';
    const remedy = isAlone ? '' : ': upgrade it, or give this component its data_dir and fixed addresses';
    const reason = cause === 'unsupported' ? `it is older than 0.5.0, or no owner${remedy}` : given;
    // The texts of failed connections differ from one attempt to the next.
    const isRepeated = cause === 'lost' ? this.reason !== '' : reason === this.reason;
    this.reason = reason;
    if (isRepeated || (isAlone && cause === 'lost')) return;
    const message = isAlone ? 'cannot attach to the owner, and runs with its own state' : 'waiting for the owner';
    logger[cause === 'lost' ? 'info' : 'warn'](message, { address: this.address, reason });
  }
}
