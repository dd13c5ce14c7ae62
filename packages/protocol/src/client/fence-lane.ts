import { status, type ServiceError } from '@grpc/grpc-js';
import type { Clock } from '@tribune/platform';
import { callUnary } from '../grpc/channel';
import type { Received, StateProto } from '../grpc/messages';
import { FenceStream } from './fence-stream';
import type { ChosenServer } from './server-choice';

type Fence = Received<StateProto['ReadFenceResponse']>;

/** Asks for one read fence at a time: on a stream, or with a call where the server is of a version without such streams. */
export class FenceLane {
  private stream: FenceStream | undefined;
  private withoutStreams: ChosenServer | undefined;

  constructor(
    private readonly answerMs: number,
    private readonly clock: Clock,
  ) {}

  async ask(server: ChosenServer): Promise<Fence> {
    if (server === this.withoutStreams) return callUnary(server.stub, 'readFence', {}, this.answerMs, server.metadata);
    try {
      return await this.streamTo(server).ask();
    } catch (error) {
      if ((error as Partial<ServiceError>).code !== status.UNIMPLEMENTED) throw error;
      this.withoutStreams = server;
      return this.ask(server);
    }
  }

  close(): void {
    this.stream?.close();
  }

  private streamTo(server: ChosenServer): FenceStream {
    if (this.stream?.isOpen && this.stream.server === server) return this.stream;
    this.close();
    return (this.stream = new FenceStream(server, this.answerMs + server.patienceMs, this.clock));
  }
}
