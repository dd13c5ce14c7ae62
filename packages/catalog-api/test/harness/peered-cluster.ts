import { CLUSTER_ID } from '@tribune/model';
import { silentLogger } from '@tribune/platform';
import { GrpcServer, PEER_STREAM_SERVICE, peerStreamService } from '@tribune/protocol';
import { startHarness, type Harness } from './agent-harness';
import { asking, type Ask } from './ask';

/** Of the only server of a `LocalState`, which connects to the peers. */
const SERVER_ID = '00000000-0000-0000-0000-000000000001';

/** A cluster with a gRPC listener that others can reach. */
export class Cluster {
  private readonly port: number;

  private constructor(
    readonly harness: Harness,
    private grpc: GrpcServer,
    readonly ask: Ask,
  ) {
    this.port = grpc.port;
  }

  static async start(datacenter: string): Promise<Cluster> {
    const grpc = await listen(0, () => harness);
    const peering = {
      isEnabled: true,
      grpcPort: grpc.port,
      identity: async () => ({ authorities: [], serverName: '' }),
    };
    const harness = await startHarness({ datacenter, peering, nodeId: SERVER_ID });
    harness.state.apply({ type: 'entry-set', ...CLUSTER_ID, value: JSON.stringify(SERVER_ID) });
    return new Cluster(harness, grpc, asking(harness));
  }

  /** Others cannot reach it any more. */
  cut(): Promise<void> {
    return this.grpc.stop();
  }

  async reopen(): Promise<void> {
    this.grpc = await listen(this.port, () => this.harness);
  }

  async stop(): Promise<void> {
    await this.harness.stop();
    await this.cut();
  }
}

async function listen(port: number, harness: () => Harness): Promise<GrpcServer> {
  const grpc = new GrpcServer({ address: `127.0.0.1:${port}`, security: 'plain' }, silentLogger);
  await grpc
    .add(
      PEER_STREAM_SERVICE,
      peerStreamService(() => harness().peerCalls),
    )
    .start();
  return grpc;
}
