import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connectTo } from './stream/dialing';

test("an address that a peer has sent does not lead to a server's Unix socket", async () => {
  const directory = mkdtempSync(join(tmpdir(), 'peer-'));
  const path = join(directory, 'mock.sock');
  let connections = 0;
  const mock = createServer((socket) => (connections++, socket.destroy()));
  await once(mock.listen(path), 'listening');
  const peering = { Name: 'other', contact: { addresses: [], authorities: [], serverName: '' } };
  for (const address of [`unix:${path}`, `unix://${path}`]) {
    const connection = connectTo(address, peering as never, { entries: new Map() } as never);
    await expect(connection.exchangeSecret('id', 'secret', 200)).rejects.toThrow();
    connection.close();
  }
  mock.close();
  rmSync(directory, { recursive: true, force: true });
  expect(connections).toBe(0);
});
