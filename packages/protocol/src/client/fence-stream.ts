import { status } from '@grpc/grpc-js';
import type { Clock, Timer } from '@tribune/platform';
import { callDirectly } from '../grpc/direct-stream';
import type { Received, StateProto } from '../grpc/messages';
import { RpcError } from '../grpc/server';
import type { ChosenServer } from './server-choice';

type Fence = Received<StateProto['ReadFenceResponse']>;

interface Question {
  readonly resolve: (fence: Fence) => void;
  readonly reject: (error: unknown) => void;
}

/** An open stream makes the channel send pings, which wake an agent at rest. */
const IDLE_MS = 5_000;

/** A ReadFences stream to one server, for one question at a time. It ends with its first failure, and when nobody asks. */
export class FenceStream {
  private readonly call: ReturnType<ChosenServer['stub']['readFences']>;
  private question: Question | undefined;
  private askedMs: number;
  private timer: Timer;
  private takesQuestions = true;

  constructor(
    readonly server: ChosenServer,
    private readonly answerMs: number,
    private readonly clock: Clock,
  ) {
    this.call = server.stub.readFences(server.metadata);
    callDirectly(this.call);
    this.call.on('data', (fence: Fence) => this.takeQuestion()?.resolve(fence));
    this.call.on('error', (error) => this.fail(error));
    // After an error, grpc-js emits `end` too.
    this.call.on('end', () => this.fail(new RpcError(status.UNAVAILABLE, 'the server ended the stream')));
    this.askedMs = clock.monotonicMs();
    this.timer = clock.setTimer(IDLE_MS, () => this.check());
  }

  get isOpen(): boolean {
    return this.takesQuestions;
  }

  ask(): Promise<Fence> {
    return new Promise((resolve, reject) => {
      this.question = { resolve, reject };
      this.askedMs = this.clock.monotonicMs();
      this.call.write({});
    });
  }

  /** A question that was asked is still answered. */
  close(): void {
    this.takesQuestions = false;
    if (this.question) return void this.call.end();
    this.timer.cancel();
    this.call.cancel();
  }

  /** One timer for all questions, so that a question sets none. */
  private check(): void {
    const leftMs = this.askedMs + (this.question ? this.answerMs : IDLE_MS) - this.clock.monotonicMs();
    if (leftMs > 0) this.timer = this.clock.setTimer(Math.min(leftMs, IDLE_MS), () => this.check());
    else this.fail(new RpcError(status.UNAVAILABLE, 'the server gave no answer in time'));
  }

  private fail(error: unknown): void {
    this.takeQuestion()?.reject(error);
    this.close();
  }

  private takeQuestion(): Question | undefined {
    const { question } = this;
    this.question = undefined;
    return question;
  }
}
