import { readFileSync } from 'node:fs';
import { AgentProcess } from '@tribune/testkit';
import { executableFor } from '../../src/made-packages';

/** `Child` puts the path of Node after the prefix, and this drops it. */
const through = (command) => ['sh', '-c', `shift; exec ${command} "$@"`, 'sh'];
/** systemd sets PR_SET_MDWE for `MemoryDenyWriteExecute=yes`, on Linux 6.3 or later. */
const DENY = `python3 -c 'import ctypes, os, sys
assert ctypes.CDLL(None).prctl(65, 1, 0, 0, 0) == 0
os.execv(sys.argv[1], sys.argv[1:])'`;

let agent;
afterEach(() => agent.dispose());

async function storesKeyAcrossRestart(arch, command) {
  agent = await AgentProcess.create('platform', { server: true, bootstrap: true, ui_config: { enabled: true } });
  await agent.run(executableFor(arch)).surround({}, through(command)).start().ready();
  await agent.http.send('PUT', '/v1/kv/color', 'blue');
  await agent.kill();
  await agent.start().ready();
  expect((await agent.http.send('GET', '/v1/kv/color?raw')).text).toBe('blue');
  expect((await agent.http.send('GET', '/ui/')).status).toBe(200);
  expect(readFileSync(`/proc/${agent.process.pid}/maps`, 'utf8')).toContain('/memfd:tribune');
}

test('where memory may not be both written and executed, a server runs and names the setting', async () => {
  await storesKeyAcrossRestart(process.arch, DENY);
  await agent.process.prints(/MemoryDenyWriteExecute/);
}, 300_000);

test('the file for arm64 runs a server, on x64 under qemu-user', async () => {
  await storesKeyAcrossRestart('arm64', process.arch === 'arm64' ? '' : 'qemu-aarch64 -L /usr/aarch64-linux-gnu');
}, 600_000);
