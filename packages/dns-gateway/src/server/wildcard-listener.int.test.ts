import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { silentLogger } from '@tribune/platform';
import { onLinux, SimClock } from '@tribune/testkit';
import { WildcardListener } from './wildcard-listener';

onLinux('further loopback addresses').describe('a listener at all addresses', () => {
  const clock = new SimClock();
  const known = new Map<string, string>();
  const handler = { handle: (packet: Buffer) => Buffer.from(packet) };
  const know = (...addresses: string[]): void => {
    known.clear();
    for (const address of addresses) known.set(address, address);
  };
  let listener: WildcardListener;
  const start = async (socketsMax = 8): Promise<void> => {
    listener = new WildcardListener('0.0.0.0', 0, socketsMax, {
      handler,
      clock,
      logger: silentLogger,
      addressesOf: () => known,
    });
    await listener.start();
  };
  afterEach(async () => {
    await listener.stop();
    expect(clock.pending).toBe(0);
  });

  /** The address that the answer comes from; undefined if there is none. */
  async function sourceOfAnswer(asked: string, patienceMs = 10_000): Promise<string | undefined> {
    const client = createSocket('udp4');
    client.send('query', listener.port, asked);
    const answer = once(client, 'message').then(([, from]) => (from as { address: string }).address);
    const none = new Promise<undefined>((resolve) => setTimeout(resolve, patienceMs).unref());
    const source = await Promise.race([answer, none]);
    client.close();
    return source;
  }

  it('answers from the address that was asked', async () => {
    know('127.0.0.1', '127.2.0.2', '127.2.0.3');
    await start();
    for (const address of known.keys()) expect(await sourceOfAnswer(address)).toBe(address);
  });

  it('has an answer for a new address within seconds, and none of its own for a lost one', async () => {
    know('127.2.0.2');
    await start();
    know('127.2.0.3');
    await sourceOfAnswer('127.2.0.3', 100);
    await clock.elapse(3000);
    expect(await sourceOfAnswer('127.2.0.3')).toBe('127.2.0.3');
    expect(await sourceOfAnswer('127.2.0.2', 100)).not.toBe('127.2.0.2');
  });

  it('answers at the aliases of the loopback address, from the first query on', async () => {
    know('127.0.0.1');
    await start();
    const client = createSocket('udp4');
    client.connect(listener.port, '127.0.0.5', () => client.send('query'));
    expect(String((await once(client, 'message'))[0])).toBe('query');
    client.close();
    expect(await sourceOfAnswer('127.0.0.53')).toBe('127.0.0.53');
  });

  it('has a limited number of sockets', async () => {
    know('127.2.0.1', '127.2.0.2', '127.2.0.3');
    await start(2);
    expect(await sourceOfAnswer('127.2.0.2')).toBe('127.2.0.2');
    expect(await sourceOfAnswer('127.2.0.3', 100)).not.toBe('127.2.0.3');
  });
});
