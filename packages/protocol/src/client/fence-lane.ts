import { status, type ServiceError } from '@grpc/grpc-js';
import type { Clock } from '@tribune/platform';
import { callUnary } from '../grpc/channel';
import type { Received, Sent, StateProto } from '../grpc/messages';
import { QuestionLine } from './question-stream';
import type { ChosenServer } from './server-choice';

type Fence = Received<StateProto['ReadFenceResponse']>;

/** Asks for one read fence at a time: on a stream, or with a call where the server is of a version without such streams. */
export class FenceLane {
  private readonly line: QuestionLine<Sent<StateProto['ReadFenceRequest']>, Fence>;
  private withoutStreams: ChosenServer | undefined;

  constructor(
    private readonly answerMs: number,
    clock: Clock,
  ) {
    this.line = new QuestionLine(({ stub, metadata }) => stub.readFences(metadata), answerMs, clock);
  }

  async ask(server: ChosenServer): Promise<Fence> {
    if (server === this.withoutStreams) return callUnary(server.stub, 'readFence', {}, this.answerMs, server.metadata);
    try {
      return await this.line.ask(server, {});
    } catch (error) {
      if ((error as Partial<ServiceError>).code !== status.UNIMPLEMENTED) throw error;
      this.withoutStreams = server;
      return this.ask(server);
    }
  }

  close(): void {
    this.line.close();
  }
}
