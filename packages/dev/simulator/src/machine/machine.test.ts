import type * as Crypto from 'node:crypto';
import { verify } from 'node:crypto';
import type * as Files from 'node:fs';
import type * as Net from 'node:net';
import type * as Timers from 'node:timers';
import { Machine } from './machine';
import { Network } from './network';
import { Timeline } from './timeline';

function simulate<T>(scenario: (a: Machine, b: Machine) => Promise<T>): Promise<T> {
  const timeline = new Timeline(1);
  const network = new Network(timeline);
  const machine = (name: string, address: string): Machine => new Machine(name, address, timeline, network);
  return timeline.run(() => scenario(machine('a', '10.0.0.1'), machine('b', '10.0.0.2')));
}

test('a pause delays timers, a suspension stops their clock, and a crash drops them', () =>
  simulate(async (a) => {
    const { timeline } = a;
    const own = a.spawn();
    const firedAt: number[] = [];
    own.require<typeof Timers>('node:timers').setInterval(() => firedAt.push(Math.round(timeline.nowMs)), 100);
    own.pause();
    await timeline.sleep(250);
    own.resume();
    await timeline.sleep(50);
    await a.suspend(1_000);
    await timeline.sleep(60);
    own.kill();
    await timeline.sleep(500);
    expect(firedAt).toEqual([250, 1_350]);
  }));

test('a power failure keeps only what was synced', () =>
  simulate(async (a) => {
    const before = a.spawn().require<typeof Files>('node:fs');
    before.writeFileSync('/tmp/synced', 'kept', { flush: true });
    before.writeFileSync('/tmp/cached', 'lost');
    a.losePower();
    const after = a.spawn().require<typeof Files>('node:fs');
    expect(['/tmp/synced', '/tmp/cached'].map((path) => after.readFileSync(path, 'utf8'))).toEqual(['kept', '']);
  }));

test('TCP delivers in order after a partition, and learns of a power failure only when the machine is back', () =>
  simulate(async (a, b) => {
    const { timeline, network } = a;
    const seen: string[] = [];
    const { createServer } = b.spawn().require<typeof Net>('node:net');
    createServer((accepted) => accepted.on('data', (bytes) => seen.push(String(bytes)))).listen(80);
    const socket = a.spawn().require<typeof Net>('node:net').connect({ host: b.address, port: 80 });
    socket.on('error', ({ code }: NodeJS.ErrnoException) => seen.push(code!));
    const after = async (step: () => unknown): Promise<string> => {
      step();
      await timeline.sleep(5_000);
      return seen.join('');
    };
    await timeline.sleep(100);
    const repair = network.cut(a, b);
    expect(await after(() => ['1', '2'].map((text) => socket.write(text)))).toBe('');
    expect(await after(repair)).toBe('12');
    await after(() => b.losePower());
    expect(await after(() => socket.write('3'))).toBe('12');
    expect(await after(() => b.spawn())).toBe('12ECONNRESET');
  }));

test('signatures are valid, and the same in every run', async () => {
  const signed = () =>
    simulate(async (a) => {
      const crypto = a.spawn().require<typeof Crypto>('node:crypto');
      const { privateKey, publicKey } = crypto.generateKeyPairSync('ec', { namedCurve: 'prime256v1' });
      const content = Buffer.from('content');
      const signature = await new Promise<Buffer>((resolve) =>
        crypto.sign('sha256', content, privateKey, (_error, bytes) => resolve(bytes)),
      );
      expect(verify('sha256', content, publicKey, signature)).toBe(true);
      return signature;
    });
  expect(await signed()).toEqual(await signed());
});

test('what is not simulated throws instead of reaching the real machine', () =>
  simulate(async (a) => {
    const { fork } = a.spawn().require<{ fork(): void }>('node:child_process');
    expect(fork).toThrow('child_process.fork is not simulated');
  }));
