import { status, type ClientDuplexStream } from '@grpc/grpc-js';
import type { Clock, Timer } from '@tribune/platform';
import { callDirectly } from '../grpc/direct-stream';
import { RpcError } from '../grpc/server';
import type { ChosenServer } from './server-choice';

export type OpenStream<Request, Response> = (server: ChosenServer) => ClientDuplexStream<Request, Response>;

interface Question<Response> {
  readonly resolve: (response: Response) => void;
  readonly reject: (error: unknown) => void;
}

/** An open stream makes the channel send pings, which wake an agent at rest. */
const IDLE_MS = 5_000;

/** Asks one question at a time on a stream, which it opens again after a failure and for another server. */
export class QuestionLine<Request, Response> {
  private stream: QuestionStream<Request, Response> | undefined;

  constructor(
    private readonly open: OpenStream<Request, Response>,
    private readonly answerMs: number,
    private readonly clock: Clock,
  ) {}

  ask(server: ChosenServer, request: Request): Promise<Response> {
    if (!this.stream?.isOpen || this.stream.server !== server) {
      this.close();
      this.stream = new QuestionStream(server, this.open(server), this.answerMs + server.patienceMs, this.clock);
    }
    return this.stream.ask(request);
  }

  close(): void {
    this.stream?.close();
  }
}

/** A stream to one server, for one question at a time. It ends with its first failure, and when nobody asks. */
class QuestionStream<Request, Response> {
  private question: Question<Response> | undefined;
  private askedMs: number;
  private timer: Timer;
  private takesQuestions = true;

  constructor(
    readonly server: ChosenServer,
    private readonly call: ClientDuplexStream<Request, Response>,
    private readonly answerMs: number,
    private readonly clock: Clock,
  ) {
    callDirectly(this.call);
    this.call.on('data', (response: Response) => this.takeQuestion()?.resolve(response));
    this.call.on('error', (error) => this.fail(error));
    // After an error, grpc-js emits `end` too.
    this.call.on('end', () => this.fail(new RpcError(status.UNAVAILABLE, 'the server ended the stream')));
    this.askedMs = clock.monotonicMs();
    this.timer = clock.setTimer(IDLE_MS, () => this.check());
  }

  get isOpen(): boolean {
    return this.takesQuestions;
  }

  ask(request: Request): Promise<Response> {
    return new Promise((resolve, reject) => {
      this.question = { resolve, reject };
      this.askedMs = this.clock.monotonicMs();
      this.call.write(request);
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

  private takeQuestion(): Question<Response> | undefined {
    const { question } = this;
    this.question = undefined;
    return question;
  }
}
