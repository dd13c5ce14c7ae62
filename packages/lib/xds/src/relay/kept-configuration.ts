import type { Question, Recording, StoredAnswers } from '@tribune/replica';
import type { DeltaRequest, DeltaResponse } from '../delta/messages';
import { AppliedResources, resourcesIn } from './applied-resources';

/** Keeps what a proxy has acknowledged among the agent's stored answers. It has private keys, so it never reaches their file. */
export class KeptConfiguration {
  private readonly applied: AppliedResources;
  private recording: Recording | undefined;

  constructor(
    private readonly stored: StoredAnswers,
    private readonly question: Question,
  ) {
    this.applied = new AppliedResources(() => {
      const found = stored.peek(question);
      return found && resourcesIn(found.value as string);
    });
  }

  /** Returns the response to pass on. */
  sent(response: DeltaResponse): DeltaResponse {
    return this.applied.sent(response);
  }

  /** Returns the versions that the server must send although the proxy has them. */
  received(request: DeltaRequest): ReadonlyMap<string, string> {
    const { applied, stored, question } = this;
    const lacking = applied.inherit(request);
    const isAnswer = applied.received(request);
    // The first part of a configuration must not replace a whole one.
    const mayRecord = this.recording || applied.isComplete || !stored.hasResponse(question);
    if (applied.isTooLarge) this.drop();
    else if (isAnswer && mayRecord) this.record();
    return lacking;
  }

  /** The store loses a response when its token gets other permissions, after a restore, and when it is full. */
  refresh(): void {
    const { stored, question, applied } = this;
    if (this.recording && !stored.outage.isSuspected && stored.peek(question)?.value !== applied.text) this.record();
  }

  drop(): void {
    this.end();
    this.stored.dropResponse(this.question);
  }

  /** From now on the configuration ages. */
  end(): void {
    this.recording?.end();
    this.recording = undefined;
  }

  private record(): void {
    const { stored, question, applied } = this;
    stored.former?.end(question);
    this.recording = stored.record(question, { encode: () => applied.text, revision: 0, isVolatile: true });
  }
}
