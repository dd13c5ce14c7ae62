import { seededRandom, silentLogger } from '@tribune/platform';
import type { Member } from '@tribune/model';
import type { Coordinate, MembershipApi, StateApi } from '@tribune/protocol';
import { decodeCommand, type Command } from '@tribune/state-store';
import { SimClock } from '@tribune/testkit';
import { CoordinateSender } from './coordinate-sender';

const COORDINATE: Coordinate = { vec: [1, 2, 3, 4, 5, 6, 7, 8], error: 0.5, adjustment: 0.1, height: 0.001 };

/** A sender in virtual time that records its updates. */
function setup(
  members: number,
  coordinate: () => Coordinate | undefined = () => COORDINATE,
  tags: Readonly<Record<string, string>> = { role: 'node' },
) {
  const clock = new SimClock();
  const sent: { readonly wallMs: number; readonly command: Command }[] = [];
  const membership = {
    coordinate: async () => coordinate(),
    localMember: async () => ({ tags }) as unknown as Member,
    members: async () => Array.from({ length: members }, () => ({}) as Member),
  } as unknown as MembershipApi;
  const state = {
    propose: async (bytes: Uint8Array) => {
      sent.push({ wallMs: clock.wallMs(), command: decodeCommand(bytes) });
      return { kind: 'noLeader' };
    },
  } as unknown as StateApi;
  const ports = [membership, state, () => '', clock, seededRandom(1), silentLogger] as const;
  return { clock, sent, sender: new CoordinateSender({ nodeName: 'n1' }, ...ports) };
}

test('the coordinate is sent every 15 to 30 s, at multiples of 5 s', async () => {
  const { clock, sent, sender } = setup(3);
  await sender.start();
  await clock.elapse(600_000);
  await sender.stop();
  expect(sent.length).toBeGreaterThanOrEqual(20);
  expect(sent.length).toBeLessThanOrEqual(40);
  expect(sent.filter(({ wallMs }) => Math.round(wallMs) % 5_000 !== 0)).toEqual([]);
  expect(sent[0]!.command).toEqual({
    type: 'coordinate-update',
    updates: [{ node: 'n1', segment: '', ...COORDINATE }],
  });
});

test('a server sends one for each network segment', async () => {
  const { clock, sent, sender } = setup(3, undefined, { role: 'consul', segment: '', sl_alpha: '10.0.0.1:8303' });
  await sender.start();
  await clock.elapse(30_000);
  await sender.stop();
  expect(sent[0]!.command).toMatchObject({ updates: [{ segment: '' }, { segment: 'alpha' }] });
});

test('ten thousand agents send 32 to 64 updates per second in total', async () => {
  const { clock, sent, sender } = setup(10_000);
  await sender.start();
  await clock.elapse(3_600_000);
  await sender.stop();
  const perSecond = (sent.length / 3_600) * 10_000;
  expect(perSecond).toBeGreaterThan(30);
  expect(perSecond).toBeLessThan(66);
});

test('sends nothing without a coordinate, and continues after a failure', async () => {
  let answers: 'nothing' | 'failure' | 'coordinate' = 'nothing';
  const { clock, sent, sender } = setup(3, () => {
    if (answers === 'failure') throw new Error('gossip is being restarted');
    return answers === 'nothing' ? undefined : COORDINATE;
  });
  await sender.start();
  await clock.elapse(60_000);
  answers = 'failure';
  await clock.elapse(60_000);
  expect(sent).toEqual([]);
  answers = 'coordinate';
  await clock.elapse(60_000);
  expect(sent.length).toBeGreaterThan(0);
  await sender.stop();
  expect(clock.pending).toBe(0);
  const { length } = sent;
  await clock.elapse(60_000);
  expect(sent).toHaveLength(length);
});
