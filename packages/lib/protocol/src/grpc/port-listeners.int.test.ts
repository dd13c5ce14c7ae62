import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { CAN_SHARE_PORTS } from '@tribune/platform';
import { skipUnless } from '../../../../dev/testkit/src/skipping';
import { listenAt, type PortListeners } from './port-listeners';

describe('the listeners of a port', () => {
  const accepted: Socket[] = [];
  const clients: Socket[] = [];
  let open: PortListeners;
  const close = (): void => open.listeners.forEach((listener) => listener.close());

  beforeEach(async () => {
    open = await listenAt('127.0.0.1:0', 32, (socket) => accepted.push(socket));
  });
  afterEach(() => {
    for (const socket of [...accepted.splice(0), ...clients.splice(0)]) socket.destroy();
    close();
  });

  skipUnless(CAN_SHARE_PORTS, 'Linux, to share ports').test(
    'accept many connections in each turn of the event loop',
    async () => {
      for (let count = 0; count < 200; count++)
        clients.push(connect(open.port, '127.0.0.1').on('error', () => undefined));
      let turns = 0;
      for (; accepted.length < clients.length; turns++) await nextTurn();
      expect(turns).toBeLessThan(100);
    },
  );

  it('keep the port from a second agent', async () => {
    const second = listenAt(`127.0.0.1:${open.port}`, 32, () => undefined);
    await expect(second).rejects.toMatchObject({ code: 'EADDRINUSE' });
  });

  it('free the port when they are closed', async () => {
    close();
    const [error] = await once(connect(open.port, '127.0.0.1'), 'error');
    expect(error).toMatchObject({ code: 'ECONNREFUSED' });
  });
});
