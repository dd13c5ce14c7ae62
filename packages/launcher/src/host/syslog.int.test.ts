import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onLinux } from '@tribune/testkit';
import { Syslog } from './syslog';

onLinux('its C library').test(
  'a missing daemon is reported once, and one with a stream socket gets the lines',
  async () => {
    const folder = mkdtempSync(join(tmpdir(), 'syslog-'));
    const errors = [];
    const syslog = new Syslog('local0', (error) => errors.push(error.code), join(folder, 'log'));
    syslog.write('[INFO] lost\n[INFO] lost, too\n');
    expect(errors).toEqual(['ENOENT']);
    const daemon = createServer();
    await once(daemon.listen(join(folder, 'log')), 'listening');
    syslog.write('[WARN] late\n');
    const [connection] = await once(daemon, 'connection');
    expect(String((await once(connection, 'data'))[0])).toBe(`<132>consul[${process.pid}]: late\n`);
    connection.destroy();
    daemon.close();
    rmSync(folder, { recursive: true, force: true });
  },
);
