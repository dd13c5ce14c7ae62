import { MsgpackWriter, unpackFirst } from '@tribune/formats/msgpack';
import { StateMachine } from '@tribune/state-store';
import { anything } from '../forms/form';
import { ConsulReplay } from './consul-log';
import { ConsulRows, RECORD } from './consul-rows';
import { OTHER_TENANTS } from './consul-tenants';

function packed(value: object): Buffer {
  const out = new MsgpackWriter();
  anything.write(value, out);
  return out.finish();
}

test('before a log, records of other namespaces and partitions are counted, not merged', async () => {
  const machine = new StateMachine();
  const builder = machine.restore(1);
  const rows = new ConsulRows((chunk) => builder.push(chunk), { isBeforeLog: true });
  const records: [number, object][] = [
    [RECORD.kv, { Key: 'a', Value: 'ours', Namespace: 'default', Partition: 'default' }],
    [RECORD.kv, { Key: 'a', Value: 'theirs', Namespace: 'team' }],
    [RECORD.register, { Node: 'n', Service: { Service: 'web', Namespace: 'team' } }],
    [19, { ID: 'p', Rules: 'acl = "write"', Partition: 'team' }],
  ];
  for (const [type, value] of records) await rows.add({ type, value: unpackFirst(packed(value), 1)[0]!, lastIndex: 1 });
  await rows.flush();
  builder.finish();
  const content = packed({ Op: 'delete', DirEnt: { Key: 'a', Namespace: 'team' } });
  new ConsulReplay(machine, rows.unsupported).apply({ index: 2, type: RECORD.kv, content });
  expect([...rows.unsupported]).toEqual([[OTHER_TENANTS, 4]]);
  expect(Buffer.from(machine.view.tables.kv.get('a')!.value).toString()).toBe('ours');
});
