import { serverTokenCommand } from '@tribune/acl';
import { encodeCommand, stampCommand, StateMachine } from '@tribune/state-store';
import { AclModeGate } from './acl-mode-gate';
import { hasAclsIn } from './acls-in-log';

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

const STAMP = { timeMs: 1, author: { accessor: '', description: '', node: 'leader', address: '' }, message: '' };
const SERVER_TOKEN = stampCommand(encodeCommand(serverTokenCommand('11111111-1111-4111-8111-111111111111')), STAMP);
const DECOY = encodeCommand({
  type: 'kv',
  operation: { verb: 'set', key: 'server-management-token', value: Buffer.from('x'), flags: 0n },
});

/** Returns the gate of a server whose disk has these commands in its log, none of which it could replay. */
function unreplayed(mode, commands, ask) {
  const read = async (index) => [{ index, term: 1, kind: 'command', data: commands[index - 1] }];
  const stops = [];
  const gate = new AclModeGate(
    { id: 'own', mode },
    {
      view: new StateMachine().view,
      members: { servers: () => [], serverById: () => undefined },
      logHasAcls: () => hasAclsIn({ read }, 1, commands.length),
      ...{ ask, stop: (reason) => stops.push(reason.message) },
    },
  );
  const admits = (type) => gate.admits({ type, from: 'leader', term: 1 }, {}, { term: 1, configuration: { voters } });
  return { gate, admits, stops };
}

test.each([
  [[DECOY, SERVER_TOKEN], true],
  [[DECOY], false],
])('in an outage, a log that could not be replayed shows whether there were ACLs', async (commands, hadAcls) => {
  const { gate } = unreplayed('disabled', commands, async () => undefined);
  await gate.checkFormerState(voters);
  expect(gate.withholdsState).toBe(hadAcls);
});

test.each([
  ['allow', false, []],
  ['deny', true, [expect.stringContaining('would enforce less')]],
])('it helps to elect a leader but serves nothing, until the other can say %s', async (policy, withholds, refusals) => {
  let answer = 'enabled';
  const { gate, admits, stops } = unreplayed('allow', [SERVER_TOKEN], async () => answer);
  await gate.checkFormerState(voters);
  expect([admits('voteResponse'), admits('heartbeat'), gate.withholdsState]).toEqual([true, true, true]);
  await new Promise(setImmediate);
  answer = policy;
  admits('heartbeat');
  await new Promise(setImmediate);
  expect([gate.withholdsState, admits('heartbeat'), stops]).toEqual([withholds, !withholds, refusals]);
});

test('a server without ACLs need not wait for the default policy of the others', async () => {
  const { gate } = unreplayed('disabled', [SERVER_TOKEN], async () => 'enabled');
  await expect(gate.checkFormerState(voters)).rejects.toThrow('would enforce less');
});
