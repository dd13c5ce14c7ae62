import { messageOf } from '@tribune/platform';
import type { ProposeResult } from '../api/state';
import type { Implementation, Sent, StateProto } from './messages';
import * as wire from './state-wire';

export type ProposeCall = Parameters<Implementation<StateProto['State']>['propose']>[0];

/** Batches the results of one run of applied entries into one message. */
export class ResultBatcher {
  private ready: Sent<StateProto['ProposeResult']>[] = [];
  private outstanding = 0;
  private ending = false;
  private left: () => void = () => undefined;

  constructor(private readonly call: ProposeCall) {}

  expect(id: string | number, propose: () => Promise<ProposeResult>): void {
    this.outstanding++;
    let result: Promise<ProposeResult>;
    try {
      result = propose();
    } catch (thrown) {
      // Nothing was proposed.
      return this.add(wire.proposeResultToWire(id, { kind: 'refused', reason: messageOf(thrown), retryable: true }));
    }
    result.then(
      (value) => this.add(wire.proposeResultToWire(id, value)),
      (thrown: unknown) => this.add(wire.proposeResultToWire(id, { kind: 'unknown', reason: messageOf(thrown) })),
    );
  }

  /** Asks the client to close the stream; resolves when it has received all results and closed it. */
  retire(): Promise<void> {
    const { call } = this;
    return new Promise((resolve) => {
      this.left = resolve;
      if (call.destroyed || call.writableEnded) resolve();
      else call.write({ results: [], closing: true });
    });
  }

  gone(): void {
    this.left();
  }

  endWhenDone(): void {
    this.ending = true;
    if (this.outstanding === 0) this.call.end();
  }

  private add(result: Sent<StateProto['ProposeResult']>): void {
    if (this.ready.push(result) === 1) process.nextTick(() => this.flush());
  }

  // No further commands are read from a client that does not read its results. This bounds the queue.
  private flush(): void {
    const { call, ready } = this;
    this.ready = [];
    this.outstanding -= ready.length;
    if (call.destroyed || call.writableEnded) return;
    if (!call.write({ results: ready, closing: undefined }) && !call.isPaused()) {
      call.pause();
      call.once('drain', () => call.resume());
    }
    if (this.ending && this.outstanding === 0) call.end();
  }
}
