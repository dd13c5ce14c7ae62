import type { Question, Recalled, ServerResult } from '@tribune/replica';
import { chain } from '../chain';
import { Fallback } from '../fallback';
import type { Operation } from '../operation';
import { Forward, Stored, TO_SERVER, type Outcome } from '../outcome';
import { destinationOf } from '../placement';
import type { Read } from '../read';
import { fromReplica } from '../replica-read';
import type { Parts, Stage, Step } from '../stage';
import { acceptsOld, fromStoredRows, questionOf } from '../stored-read';

/** Chooses among the replica, a server and a stored answer. It decides before the handler if the description rules the replica out. */
export const source: Stage<Operation> = (parts, next) => (operation) => {
  const destination = destinationOf(operation, parts);
  if (!destination) return next(operation);
  return parts.stored ? new Choice(parts, operation, destination).make() : destination;
};

/** Otherwise it decides when the handler has named its topics. */
export const lateSource: Stage<Read> = (parts, next) => (read) =>
  parts.stored && (acceptsOld(read) || read.operation.reach.isDiscovery)
    ? new Choice(parts, read.operation, TO_SERVER, read, next).make()
    : fromReplica(read, parts, next);

/** The choice for one operation at a client agent. */
class Choice {
  constructor(
    private readonly parts: Parts,
    private readonly operation: Operation,
    private readonly server: Forward,
    private readonly read?: Read,
    private readonly next?: Step<Read>,
  ) {}

  make(): Outcome<unknown> {
    const { rule } = this.parts.stored!;
    const question = rule.isInDoubt ? questionOf(this.operation, this.read) : undefined;
    if (question?.ageMsMax === undefined)
      return chain(this.fromReplica(this.read), (own) => (own ? own.outcome : this.toServer()));
    return rule
      .choose(question, (isOutage) => this.fromReplica(isOutage ? this.withoutFence : this.read))
      .then((chosen) => {
        if (!chosen) return this.toServer();
        return 'outcome' in chosen ? chosen.outcome : this.fromStore(chosen, question, this.read);
      });
  }

  /** The first cached read of a response would wait for a fence. */
  private get withoutFence(): Read | undefined {
    const { read } = this;
    return read?.options.consistency === 'stale' || read?.options.isLocal ? read : undefined;
  }

  private fromReplica(read: Read | undefined): Own | undefined | Promise<Own | undefined> {
    if (!read) return undefined;
    return chain(fromReplica(read, this.parts, this.next!), (outcome) =>
      outcome instanceof Forward ? undefined : { outcome },
    );
  }

  private fromStore(found: Recalled, question: Question, read: Read | undefined): Outcome<unknown> {
    const { value, ageMs } = found;
    if (typeof value === 'string') return new Stored(this.server, value, ageMs);
    return fromStoredRows(read!, question, found, this.parts);
  }

  private toServer(): Forward {
    const { operation, server, parts } = this;
    const question = questionOf(operation, this.read);
    if (question?.isCached) parts.stored!.keepToken(operation.caller);
    if (!question && !this.withoutFence?.permit?.isCounted) return server;
    const fallback = new Fallback(parts.stored!.rule, (result) => this.insteadOf(result, question));
    return new Forward(server.to, server.datacenter, undefined, fallback);
  }

  /** A read that only a rate limit has sent to the server can still use the replica. A blocking query does not wait a second time. */
  private async insteadOf(result: ServerResult, question: Question | undefined): Promise<unknown> {
    const read = this.read && { ...this.read, options: { ...this.read.options, index: 0 }, hasServerFailed: true };
    const hasRows = this.withoutFence?.permit?.isCounted && (result === 'silence' || result === 'failure');
    const own = hasRows ? await this.fromReplica(read) : undefined;
    if (own || !question) return own?.outcome;
    const found = await this.parts.stored!.rule.insteadOf(question, result);
    return found && this.fromStore(found, question, read);
  }
}

/** The replica has answered. */
interface Own {
  readonly outcome: unknown;
}
