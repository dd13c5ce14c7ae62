import { MsgpackWriter } from '@tribune/formats/msgpack';
import { FEATURE_GATE_SETTING, gateChoices } from '@tribune/model';
import { StateMachine } from '@tribune/state-store';
import { unpackFirst } from '../archive/unpack';
import { featureGatesOf } from './consul-feature-gates';
import { ConsulReplay } from './consul-log';
import { ConsulRows } from './consul-rows';

const TYPE = 45;
const Status = { PolicyIndex: 7, Features: {} };
const policy = (Enabled: boolean) => ({
  Settings: { 'localized-dns': { Enabled, Source: 'operator' } },
  ...{ CreateIndex: 5, ModifyIndex: 7 },
});

function write(value: unknown, to: MsgpackWriter): MsgpackWriter {
  if (value === null) return to.nil();
  if (typeof value === 'boolean') return to.flag(value);
  if (typeof value === 'number') return to.integer(value);
  if (typeof value === 'string') return to.raw(value);
  const members = Object.entries(value as object);
  return members.reduce((writer, [name, one]) => write(one, writer.raw(name)), to.map(members.length));
}
const pack = (value: object): Buffer => write(value, new MsgpackWriter()).finish();

test('the feature gates in a snapshot of Consul 2.1 come along', async () => {
  const value = unpackFirst(pack({ Policy: policy(true), Status }), 1)[0]!;
  const rows = new ConsulRows(() => undefined);
  await rows.add({ type: TYPE, value, lastIndex: 9 });
  expect([...rows.unsupported]).toEqual([]);
  expect(featureGatesOf(value)).toEqual({
    ...{ name: FEATURE_GATE_SETTING, createIndex: 5, modifyIndex: 7 },
    value: '{"localized-dns":{"enabled":true,"source":"operator"}}',
  });
});

test('so do those in its log, but for requests that were overtaken', () => {
  const machine = new StateMachine();
  const unsupported = new Map<string, number>();
  const replay = new ConsulReplay(machine, unsupported);
  const after = (index: number, Policy: object | null, ExpectedPolicyIndex: number): boolean | undefined => {
    replay.apply({ index, type: TYPE, content: pack({ Policy, Status, ExpectedPolicyIndex }) });
    return gateChoices(machine.view.tables.settings.get(FEATURE_GATE_SETTING)!.value)['localized-dns']?.enabled;
  };
  expect(after(1, { Settings: null }, 0)).toBeUndefined();
  expect([after(2, policy(true), 1), after(3, null, 2), after(4, policy(false), 1)]).toEqual([true, true, true]);
  expect([after(5, policy(true), 2), after(6, policy(false), 5)]).toEqual([true, false]);
  expect([...unsupported]).toEqual([]);
});
