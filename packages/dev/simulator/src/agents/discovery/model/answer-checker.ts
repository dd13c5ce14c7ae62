import { BOUNDS } from './bounds';
import type { Disturbances, Span } from './disturbances';
import type { Knowledge } from './fact';
import type { InstanceModel, Selection } from './instance';

/** One question that one token keeps asking one agent. */
export interface Reader {
  readonly via: string;
  readonly agent: string;
  /** A `stored` read is a stale one that the agent must also serve during an outage. */
  readonly consistency: 'default' | 'stale' | 'stored';
}

export interface InstanceReader extends Reader {
  readonly services: readonly string[];
  readonly selection: Selection;
  /** Its request names the service itself. All such readers of an agent share the promise that answers do not go back. */
  readonly namesService?: boolean;
}

export interface Found {
  readonly address: string;
  readonly weight?: number | undefined;
}

/** The instances of a response, whatever its interface, or the text of its error. */
export type Answer = readonly Found[] | string;

/** The newest address that an agent has given for an instance, by its number, and when it first did. */
interface Given {
  readonly moves: number;
  readonly atMs: number;
}

/** Holds answers against the model as they arrive. Each method yields a sentence for each broken promise. */
export class AnswerChecker {
  /** How often each verdict was given. A model that mostly says "may" checks little. */
  readonly verdicts = { must: 0, may: 0, 'must not': 0 };
  /** The answers to each reader have included all that was due by this time. */
  private readonly currentMs = new Map<Reader, number>();
  private readonly given = new Map<string, Given>();

  constructor(
    private readonly disturbances: Disturbances,
    private readonly instances: readonly InstanceModel[],
    /** A read that is no default read may lag by this time. */
    private readonly lagMs: number = BOUNDS.copy,
  ) {}

  /** @param request from when the request was sent until its response arrived */
  *check(reader: InstanceReader, request: Span, answer: Answer): Iterable<string> {
    if (typeof answer === 'string') return yield* this.checkFailure(reader, request, answer);
    if (this.disturbances.isBlank(request, reader.agent)) return;
    const span = this.spanOf(reader, request);
    const asked = this.instances.filter(({ service }) => reader.services.includes(service));
    const isOutage = this.disturbances.isInOutage(request, reader.agent);
    const prefix = `${isOutage ? 'outageAnswers' : 'trueAnswers'}: ${nameOf(reader)}`;
    for (const { address } of answer)
      if (!asked.some(({ addresses }) => addresses.includes(address))) yield `${prefix} returns the unknown ${address}`;
    for (const instance of asked) {
      const found = answer.filter(({ address }) => instance.addresses.includes(address));
      const hasGoneBack = found.some(({ address }) => this.goesBack(reader, request, instance, address));
      const fault = isOutage && hasGoneBack ? 'goes back to an older' : this.faultOf(reader, instance, found, span);
      if (fault) yield `${prefix} ${fault} ${instance.describe(span)}`;
    }
  }

  /** The same for an answer about anything else, such as a session or an intention. */
  *checkValue<T>(promise: string, reader: Reader, request: Span, fact: Knowledge<T>, seen: T): Iterable<string> {
    if (this.disturbances.isBlank(request, reader.agent)) return;
    const possible = fact.during(this.spanOf(reader, request));
    if (!possible.has(seen))
      yield `${promise}: ${nameOf(reader)} says "${String(seen)}" instead of "${[...possible].join('" or "')}"`;
  }

  *checkFailure(reader: Reader, request: Span, error: string): Iterable<string> {
    const { agent, consistency } = reader;
    const isStored = consistency === 'stored' && (this.currentMs.get(reader) ?? 0) > 0;
    // An agent begins to use its stored answers after two seconds.
    const span = { ...request, fromMs: request.fromMs - BOUNDS.copy };
    if (this.disturbances.isCalm(span, agent)) yield `trueAnswers: ${nameOf(reader)} fails: ${error}`;
    else if (isStored && this.disturbances.isInOutage(span, agent) && !this.disturbances.isAbsent(span, agent))
      yield `outageAnswers: ${nameOf(reader)} fails: ${error}`;
  }

  /** An agent that crashes loses the answers that it has not saved yet. */
  forget(agent: string): void {
    for (const reader of this.currentMs.keys()) if (reader.agent === agent) this.currentMs.delete(reader);
    for (const key of this.given.keys()) if (key.startsWith(`${agent} `)) this.given.delete(key);
  }

  /** The moments whose state an answer may show. A disturbed copy can lag, but not behind the reader's earlier answers. */
  private spanOf(reader: Reader, request: Span): Span {
    if (reader.consistency === 'default') return request;
    const span = { ...request, fromMs: request.fromMs - this.lagMs };
    if (this.disturbances.isCalm(span, reader.agent)) this.currentMs.set(reader, span.fromMs);
    return { ...request, fromMs: this.currentMs.get(reader) ?? 0 };
  }

  private goesBack(reader: InstanceReader, request: Span, instance: InstanceModel, address: string): boolean {
    const key = `${reader.agent} ${instance.id} ${reader.namesService ? '' : reader.via}`;
    const [before, moves] = [this.given.get(key), instance.addresses.indexOf(address)];
    if (!before || moves > before.moves) this.given.set(key, { moves, atMs: request.toMs });
    return before !== undefined && moves < before.moves && before.atMs <= request.fromMs;
  }

  private faultOf(
    { selection }: InstanceReader,
    instance: InstanceModel,
    [found, twin]: readonly Found[],
    span: Span,
  ): string | undefined {
    const verdict = instance.verdict(selection, span);
    this.verdicts[verdict]++;
    if (!found) return verdict === 'must' ? 'omits' : undefined;
    if (verdict === 'must not') return 'returns';
    if (twin) return 'repeats';
    const { address, weight } = found;
    if (!instance.address.during(span).has(address)) return `has the address ${address} for`;
    return weight === undefined || instance.weights(span).includes(weight) ? undefined : `has the weight ${weight} for`;
  }
}

const nameOf = ({ via, agent }: Reader): string => `${via} at ${agent}`;
