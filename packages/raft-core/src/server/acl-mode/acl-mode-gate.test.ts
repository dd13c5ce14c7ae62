import { serverTokenCommand } from '@tribune/acl';
import { encodeCommand, StateMachine } from '@tribune/state-store';
import { AclModeGate } from './acl-mode-gate';

const voters = ['own', 'leader'].map((id) => ({ id, address: `${id}:8300` }));

test.each([false, true])(
  'a weaker server does not serve its former state; a heartbeat came first: %s',
  async (isFirst) => {
    const machine = new StateMachine();
    machine.apply(1, encodeCommand(serverTokenCommand('11111111-1111-4111-8111-111111111111')));
    const gate = new AclModeGate(
      { id: 'own', mode: 'disabled' },
      {
        view: machine.view,
        members: { servers: () => [], serverById: () => undefined },
        ask: () => new Promise((resolve) => setImmediate(resolve, 'deny')),
        stop: () => undefined,
      },
    );
    if (isFirst)
      gate.admits({ type: 'heartbeat', from: 'leader', term: 1 }, {}, { term: 1, configuration: { voters } });
    await expect(gate.checkFormerState(voters)).rejects.toThrow('would enforce less');
  },
);

test.each([{}, { aclMode: 'allow' }])('it counts no vote before its mode is confirmed, from %j', async (sender) => {
  const machine = new StateMachine();
  machine.apply(1, encodeCommand(serverTokenCommand('11111111-1111-4111-8111-111111111111')));
  const answers = [undefined, 'allow'];
  const members = { servers: () => [], serverById: () => undefined };
  const gate = new AclModeGate(
    { id: 'own', mode: 'allow' },
    { view: machine.view, members, ask: async () => answers.shift(), stop: () => undefined },
  );
  const admitsVote = () =>
    gate.admits({ type: 'voteResponse', from: 'leader', term: 1 }, sender, { term: 1, configuration: { voters } });
  await gate.checkFormerState(voters);
  expect([admitsVote(), gate.withholdsState]).toEqual([false, true]);
  await new Promise(setImmediate);
  expect([admitsVote(), gate.withholdsState]).toEqual([true, false]);
});
