import { HttpClient } from '@tribune/agent-client/http-client';
import { addressOf } from '@tribune/http-api/address';
import { eventually, VanishingRelay } from '@tribune/testkit';
import { CliAgent } from './cli-agent';

let agent: CliAgent;
let relay: VanishingRelay;
beforeAll(async () => void (agent = await CliAgent.start()));
beforeEach(async () => void (relay = await VanishingRelay.to(agent.address)));
afterEach(() => relay.stop());
afterAll(() => agent.stop());

const begin = (name: string, ...args: string[]): ReturnType<CliAgent['begin']> =>
  agent.begin(name, `-http-addr=${relay.address}`, ...args);

/** New connections meet this state until there have been so many. */
async function interrupt(state: 'silent' | 'resetting', connections: number): Promise<void> {
  relay.state = state;
  if (state === 'resetting') relay.closeConnections();
  await eventually('the attempts', () => relay.met[state] >= connections);
  relay.state = 'relaying';
  const before = relay.met.relaying;
  await eventually('further renewals', () => relay.met.relaying >= before + 2);
}

test.each([
  ['silent', 2],
  ['resetting', 8],
] as const)('a lock outlasts an address that is %s for a while', async (state, connections) => {
  const { terminal, ended } = begin('lock', '-verbose', '-monitor-retry=1', state, 'exec sleep 600');
  await eventually(() => terminal.stdout.includes('Starting handler') && relay.met.relaying > 5);
  await interrupt(state, connections);
  terminal.pressCtrlC();
  expect(await ended).toBe(0);
  expect(terminal.stdout).not.toContain('Lock lost');
});

test('the wait for a lock outlasts a restart of the agent', async () => {
  const holder = agent.begin('lock', '-verbose', 'queue', 'exec sleep 600');
  await eventually(() => holder.terminal.stdout.includes('Starting handler'));
  const waiter = begin('lock', 'queue', 'true');
  await eventually('the blocking query', () => relay.met.relaying >= 4);
  await interrupt('resetting', 3);
  holder.terminal.pressCtrlC();
  expect(await waiter.ended).toBe(0);
});

test('a watch has a time limit, after which no other connection of the pool is used', async () => {
  const requests = jest.spyOn(HttpClient.prototype, 'request');
  await begin('watch', '-type=nodes').ended;
  expect(requests).toHaveBeenLastCalledWith(expect.objectContaining({ silenceMsMax: expect.any(Number) }));
  const client = (requests.mock.contexts[0] as HttpClient).pooled(4);
  requests.mockRestore();
  const leader = addressOf('GET /v1/status/leader', {});
  await Promise.all([1, 2, 3].map(() => client.request(leader)));
  relay.silenceConnections();
  await expect(client.request({ ...leader, silenceMsMax: 50 })).rejects.toThrow('i/o timeout');
  expect(await client.request(leader)).toMatchObject({ status: 200 });
});
