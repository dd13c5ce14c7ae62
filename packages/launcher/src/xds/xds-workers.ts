import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { AgentConfig } from '@tribune/config';
import { senderNode, type OfferedStream } from '@tribune/protocol';
import type { View } from '@tribune/state-store';
import type { CompositionInput } from '../composition/composition';
import { DeferredComponent } from '../components/deferred-component';
import { ProcessComponent } from '../components/process-component';
import { SecretHolder } from '../components/secret-holder';
import { envoyMethod } from './envoy-method';
import { FairShare } from './fair-share';
import { xdsArguments, xdsSettings } from './process-arguments';
import { xdsEnvironment } from './process-environment';
import { ProxyServer } from './proxy-server';
import { StreamBalance } from './stream-balance';
import { RESOURCE_EXHAUSTED, TunnelClient } from './tunnel/tunnel-client';
import { chosenWorker, workersMax } from './worker-choice';

export interface WorkerOptions {
  /** `host:port` of the state of this server. */
  readonly state: () => string;
  /** With access control: a token with all permissions. */
  readonly secret: () => string;
  /** Returns false until the server has caught up with a leader. */
  readonly canCheckTokens: () => boolean;
  /** The path of a Unix socket in a private directory. */
  readonly socket: (name: string) => string;
  readonly view: View;
  readonly inForce: () => AgentConfig;
}

interface Worker {
  readonly process: ProcessComponent;
  readonly server: ProxyServer;
  readonly tunnel: TunnelClient;
}

const BUNDLED = join(__dirname, 'xds.js');
const PROGRAM = existsSync(BUNDLED) ? BUNDLED : join(__dirname, '../../dist/xds/main.js');

/** `consul-dataplane` changes its server after this status, and so do client agents. */
const MOVE = {
  code: RESOURCE_EXHAUSTED,
  details: 'this server has more than its share of xDS streams: use another one',
};

/** The processes that configure the proxies of a large mesh. Each starts with its first stream at the latest. */
export class XdsWorkers {
  private readonly workers: readonly Worker[];
  private readonly share: FairShare;
  private readonly balance: StreamBalance | undefined;

  constructor(input: CompositionInput, options: WorkerOptions) {
    const { config, ports } = input;
    this.workers = Array.from({ length: workersMax() }, (_, place) => workerAt(place, input, options));
    this.share = new FairShare(options.view, ports.clock);
    if (config.keys.performance.enable_xds_load_balancing)
      this.balance = new StreamBalance(this.share, { clock: ports.clock, logger: ports.logger.child('xds') });
  }

  /** The first one also answers all calls that are not streams of Envoy. */
  get servers(): readonly ProxyServer[] {
    return this.workers.map(({ server }) => server);
  }

  /** Serves the stream of an Envoy. Its first request tells which worker is to get it. */
  take({ call, token, sender }: OfferedStream): void {
    call.on('end', () => call.end());
    call.once('data', (first: Buffer) => {
      if (call.cancelled) return;
      const { proxy, service } = namesIn(first, senderNode(sender));
      const loads = this.workers.map(({ tunnel }) => tunnel.streams);
      const { server, tunnel } = this.workers[loads.length > 1 ? chosenWorker(service, loads, this.share.streams) : 0]!;
      server.component.use();
      tunnel.open(call, { token, agentNode: senderNode(sender), agentDefault: sender.defaultIntention }, first);
      const ended = this.balance?.add({ proxy, move: () => void call.emit('error', MOVE) });
      if (ended) call.once('close', ended);
    });
  }

  reloadCertificates(): void {
    for (const { process } of this.workers) process.reloadCertificates();
  }

  close(): void {
    this.balance?.close();
    for (const { server, tunnel } of this.workers) for (const part of [server, tunnel]) part.close();
  }
}

function workerAt(
  place: number,
  { config, ports }: CompositionInput,
  { state, secret, canCheckTokens, socket, inForce }: WorkerOptions,
): Worker {
  const name = place === 0 ? 'xds' : `xds-${place + 1}`;
  const grpc = (): string => socket(name);
  const tunnel = (): string => socket(`tun-${place + 1}`);
  const process = new ProcessComponent(
    {
      name,
      main: PROGRAM,
      args: () => xdsArguments(inForce(), state(), { grpc: grpc(), tunnel: tunnel() }),
      listensAt: () => ({ path: grpc() }),
      env: () => xdsEnvironment(config, secret()),
    },
    ports.clock,
  );
  // A restarted server has only an old state at first, which may also lack the worker's token.
  const isMet = (): boolean => canCheckTokens() && (!config.accessControl.isEnabled || secret() !== '');
  const deferred = new DeferredComponent(
    new SecretHolder(process, secret, { ...ports, settings: () => xdsSettings(inForce()) }),
    { description: 'this server has caught up with a leader', isMet },
    ports,
  );
  return { process, server: new ProxyServer(deferred, grpc), tunnel: new TunnelClient(tunnel, ports.clock) };
}

/** The worker refuses a request that cannot be read, and says why. */
function namesIn(request: Buffer, agentNode: string): { readonly proxy: string; readonly service: string } {
  try {
    const { id = '', cluster, metadata } = envoyMethod().requestDeserialize(request).node ?? {};
    return { proxy: `${metadata?.fields['node_name']?.stringValue || agentNode}/${id}`, service: cluster || id };
  } catch {
    return { proxy: '', service: '' };
  }
}
