import { Metrics, silentLogger } from '@tribune/platform';
import { encodeCommand, type Command } from '@tribune/state-store';
import { DutyWorld } from '../testing/duty-world';
import { setKey } from '../testing/test-server';
import { Write } from './admission/write';
import { ServerLimits } from './server-limits';

test('writes count for the limit of their client, except those that change limits', () => {
  const { machine, clock } = new DutyWorld();
  const access = { grantOf: () => undefined } as never;
  const limits = new ServerLimits(
    {},
    { clock, logger: silentLogger, metrics: new Metrics(), view: machine.view, access },
  );
  const refusal = (command: Command, address = '10.0.0.1'): string | undefined =>
    limits.refusalOfWrite(
      new Write(encodeCommand(command), { token: '', origin: { node: 'n', address, message: '' } }, 'client'),
    );
  const key = setKey('a', 'b');
  expect(refusal(key)).toBeUndefined();
  const entry = { Kind: 'control-plane-request-limit', Name: 'c', Mode: 'enforcing', KV: { WriteRate: 0.1 } };
  const set = { type: 'entry-set', kind: entry.Kind, name: entry.Name, value: JSON.stringify(entry) } as const;
  machine.apply(machine.revision + 1, encodeCommand(set));
  expect(refusal(key)).toBeUndefined();
  expect(refusal(key)).toBe('rate limit exceeded, try again later or against a different server');
  expect([refusal(key, ''), refusal(key, '10.0.0.2'), refusal(set)]).toEqual([undefined, undefined, undefined]);
  const batch = { type: 'batch', unchanged: { kinds: [], since: 0 }, operations: [], entries: [set] } as const;
  expect([refusal(batch), refusal(batch, '10.0.0.3')]).toEqual([expect.stringContaining('rate limit'), undefined]);
  limits.reload({ requestLimits: { mode: 'enforcing', writeRate: 0 } });
  expect(refusal(set)).toContain('only be performed by the leader');
  limits.stop();
});
