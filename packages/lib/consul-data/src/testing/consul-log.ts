import { MsgpackWriter, unpackFirst } from '@tribune/formats/msgpack';
import { StateMachine, type ReadTables } from '@tribune/state-store';
import { recordOf } from '../export/snapshot-record';
import { anything, sealed, text } from '../forms/form';
import { ConsulReplay } from '../state/consul-log';
import { ConsulRows, RECORD } from '../state/consul-rows';
import type { PlainRecord } from './enterprise-snapshot';

function packed(value: object): Buffer {
  const out = new MsgpackWriter();
  anything.write(value, out);
  return out.finish();
}

/** Replays requests that a test writes as plain objects. The first one has the index 11. */
export class TestLog {
  index = 10;

  private constructor(
    private readonly machine: StateMachine,
    readonly replay: ConsulReplay,
  ) {}

  /** Begins after a snapshot with these records. */
  static async after(...records: readonly PlainRecord[]): Promise<TestLog> {
    const machine = new StateMachine();
    const builder = machine.restore(10);
    const rows = new ConsulRows((chunk) => builder.push(chunk), { isBeforeLog: true });
    for (const [type, value] of records)
      await rows.add({ type, value: unpackFirst(packed(value), 1)[0]!, lastIndex: 10 });
    await rows.flush();
    builder.finish();
    return new TestLog(machine, new ConsulReplay(machine, rows.unsupported, rows.notes));
  }

  get tables(): ReadTables {
    return this.machine.view.tables;
  }

  /** Returns whether the request has changed the state. A buffer is sent as it is. */
  apply(type: number, request: object): boolean {
    const before = this.machine.hash();
    this.replay.apply({ index: ++this.index, type, content: Buffer.isBuffer(request) ? request : packed(request) });
    return this.machine.hash() !== before;
  }

  configure(Kind: string, Name: string, fields: object = {}, Op = 'upsert'): boolean {
    const record = recordOf(RECORD.configEntry, sealed(text, anything), [
      Kind,
      { Op, Entry: { Kind, Name, ...fields } },
    ]);
    return this.apply(RECORD.configEntry, record.subarray(1));
  }

  /** The parsed entries of a kind, by name. */
  entries(kind: string): Record<string, unknown> {
    return Object.fromEntries(this.tables.entries.ofKind(kind).map(({ name, value }) => [name, JSON.parse(value)]));
  }
}
