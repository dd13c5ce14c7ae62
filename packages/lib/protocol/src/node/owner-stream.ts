import { every, type Clock } from '@tribune/platform';
import type {
  ComponentHello,
  ComponentMessage,
  ComponentReport,
  ComponentRequest,
  Detachment,
  NodeState,
  NodeStream,
  OwnerMessage,
  OwnerWelcome,
} from '../api/node';
import { REPORT_INTERVAL_MS, SILENCE_MS_MAX } from '../api/node';
import type { ChannelSettings } from '../grpc/channel';
import { attachTo } from './attach-stream';

export interface OwnerStreamCollaborators {
  readonly clock: Clock;
  readonly report: () => Omit<ComponentReport, 'sentMs' | 'revision'>;
  readonly welcomed: (welcome: OwnerWelcome) => void;
  readonly received: (state: NodeState) => void;
  /** The owner has responded to a report. */
  readonly confirmed: () => void;
}

type Response = NonNullable<OwnerMessage['response']>;

/** One attempt of a component to attach, from its hello until the stream ends. */
export class OwnerStream {
  readonly ended: Promise<Detachment>;
  /** The revision of the last state that the component has applied. */
  applied = 0;
  /** The last state that has arrived. */
  state: NodeState | undefined;
  private readonly stream: NodeStream<ComponentMessage>;
  private readonly waiting = new Map<number, (response: Omit<Response, 'id'>) => void>();
  private detachment: Detachment | undefined;
  private requests = 0;
  private silentMs = 0;
  private confirmedMs: number;

  constructor(
    settings: ChannelSettings,
    token: string,
    hello: Omit<ComponentHello, 'report'>,
    private readonly collaborators: OwnerStreamCollaborators,
  ) {
    const { clock } = collaborators;
    let resolve!: (detachment: Detachment) => void;
    this.ended = new Promise((settle) => (resolve = settle));
    this.confirmedMs = clock.monotonicMs();
    this.stream = attachTo(settings, token, {
      receive: (message) => this.receive(message),
      ended: (detachment) => {
        this.detachment = detachment;
        timer.cancel();
        for (const respond of this.waiting.values()) respond({ error: lostBy(detachment), results: [] });
        resolve(detachment);
      },
    });
    const timer = every(clock, REPORT_INTERVAL_MS, () => this.tick());
    this.stream.send({ hello: { ...hello, report: this.currentReport() } });
  }

  /** Whether the owner has had a report so recently that it cannot have admitted a successor. This also holds after a pause. */
  get isConfirmed(): boolean {
    return !this.detachment && this.collaborators.clock.monotonicMs() - this.confirmedMs < SILENCE_MS_MAX;
  }

  report(): void {
    this.stream.send({ report: this.currentReport() });
  }

  /** Rejects if the owner refuses, or the stream ends first. */
  async request(request: ComponentRequest): Promise<readonly string[]> {
    if (this.detachment) throw new Error(lostBy(this.detachment));
    const id = (this.requests = (this.requests + 1) >>> 0);
    const responded = new Promise<Omit<Response, 'id'>>((resolve) => this.waiting.set(id, resolve));
    this.stream.send({ request: { id, ...request } });
    const { error, results } = await responded;
    this.waiting.delete(id);
    if (error !== '') throw new Error(error);
    return results;
  }

  end(reason: string): void {
    this.stream.end({ cause: 'lost', reason });
  }

  /** This component will not work with this owner. */
  refuse(reason: string): void {
    this.stream.end({ cause: 'denied', reason });
  }

  private currentReport(): ComponentReport {
    const { report, clock } = this.collaborators;
    return { ...report(), sentMs: clock.monotonicMs(), revision: this.applied };
  }

  private tick(): void {
    if ((this.silentMs += REPORT_INTERVAL_MS) > SILENCE_MS_MAX) this.end('it does not respond');
    else this.report();
  }

  private receive({ welcome, state, echoMs, response }: OwnerMessage): void {
    const { welcomed, received, confirmed } = this.collaborators;
    this.silentMs = 0;
    this.state = welcome?.state ?? state ?? this.state;
    if (welcome) welcomed(welcome);
    if (state) received(state);
    if (response) this.waiting.get(response.id)?.(response);
    if (echoMs === undefined) return;
    this.confirmedMs = echoMs;
    confirmed();
  }
}

const lostBy = ({ reason }: Detachment): string => `the owner of this node was lost: ${reason}`;
