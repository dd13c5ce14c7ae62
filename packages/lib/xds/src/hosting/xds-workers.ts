import type { Clock } from '@tribune/platform';
import { senderNode, type OfferedStream } from '@tribune/protocol';
import { envoyMethod } from '../server/envoy-method';
import { FairShare } from './fair-share';
import { ProxyServer, type OnDemand } from './proxy-server';
import type { OwnServer } from './small-mesh';
import { StreamBalance } from './stream-balance';
import { RESOURCE_EXHAUSTED, TunnelClient } from '../tunnel/tunnel-client';
import { chosenWorker, workersMax } from './worker-choice';

export interface WorkerOptions {
  /** Whether proxies above this server's share are asked to use another one. */
  readonly balancesLoad: boolean;
  /** The path of a Unix socket in a private directory. */
  readonly socket: (name: string) => string;
  /** Has a process supervised that listens at these sockets. */
  readonly inProcess: (name: string, sockets: Record<'grpc' | 'tunnel', () => string>) => OnDemand;
}

interface Worker {
  readonly server: ProxyServer;
  readonly tunnel: TunnelClient;
}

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

  constructor({ view, clock, logger }: OwnServer, options: WorkerOptions) {
    this.workers = Array.from({ length: workersMax() }, (_, place) => workerAt(place, clock, options));
    this.share = new FairShare(view, clock);
    if (options.balancesLoad) this.balance = new StreamBalance(this.share, { clock, logger: logger.child('xds') });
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

  close(): void {
    this.balance?.close();
    for (const { server, tunnel } of this.workers) for (const part of [server, tunnel]) part.close();
  }
}

function workerAt(place: number, clock: Clock, { socket, inProcess }: WorkerOptions): Worker {
  const name = place === 0 ? 'xds' : `xds-${place + 1}`;
  const grpc = (): string => socket(name);
  const tunnel = (): string => socket(`tun-${place + 1}`);
  return { server: new ProxyServer(inProcess(name, { grpc, tunnel }), grpc), tunnel: new TunnelClient(tunnel, clock) };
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
