import { invitationEntry, newInvitation } from '@tribune/acl';
import { newClusterCa, pinOf } from '@tribune/authority/cluster';
import { CLUSTER_CA } from '@tribune/model';
import { seededRandom, silentLogger } from '@tribune/platform';
import { encodeCommand, StateMachine } from '@tribune/state-store';
import { SimClock } from '@tribune/testkit';
import { Reception } from './reception';

const [VALID, EXPIRED, UNKNOWN] = ['1', '2', '3'].map((digit) => digit.repeat(32));

test.each([
  ['unknown', UNKNOWN],
  ['has expired', EXPIRED],
])('invitations that are refused with "%s" are limited and counted, and keep no valid one out', async (why, secret) => {
  const [clock, random, machine, lines] = [new SimClock(), seededRandom(1), new StateMachine(), []];
  const ca = await newClusterCa('', { clock, random });
  const invitation = (one, ms) =>
    invitationEntry(newInvitation(one, { role: 'client', pin: pinOf(ca.certificate), expiresMs: clock.wallMs() + ms }));
  [{ ...CLUSTER_CA, value: JSON.stringify(ca) }, invitation(VALID, 60_000), invitation(EXPIRED, 0)].forEach(
    (entry, n) => machine.apply(n + 1, encodeCommand({ type: 'entry-set', ...entry })),
  );
  const whenCurrent = jest.fn(async () => undefined);
  const reception = new Reception(
    { datacenter: 'dc1', nodeName: 'server-1' },
    {
      ...{ clock, random, whenCurrent, view: machine.view, logger: silentLogger, isFounding: () => false },
      membership: { members: async () => [{ name: 'web', status: 'alive', tags: {} }] },
      audit: () => ({ write: (line) => lines.push(line) }),
    },
  );
  const ask = (one) => reception.receive({ secret: one, claim: '4'.repeat(32), tokenHash: '' }, 'web', '10.0.0.21:1');

  for (let n = 0; n < 20; n++) await expect(ask(secret)).rejects.toThrow(why);
  await clock.elapse(0);
  const written = lines.length;
  for (let n = 0; n < 30; n++) await expect(ask(secret)).rejects.toThrow('too many requests');
  await clock.elapse(0);
  expect(lines).toHaveLength(written);
  expect(whenCurrent).toHaveBeenCalledTimes(20);
  await expect(ask(VALID)).rejects.toThrow('the node name web is taken');

  await clock.elapse(10_000);
  expect(lines.at(-1)).toContain('"unknown_invitations":"30"');
  await expect(ask(secret)).rejects.toThrow(why);
});
