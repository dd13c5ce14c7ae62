import { execFile } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { libc } from '@tribune/platform';
import { AgentProcess, eventually, onLinux, ROOT, skipUnless } from '@tribune/testkit';

const BUILD = `
  import { writeFileSync } from 'node:fs';
  import { buildInfo } from '../bundle/build-info.mjs';
  import { executable } from './executable.mjs';
  writeFileSync(process.argv[1], executable(buildInfo(), process.arch).content, { mode: 0o755 });`;
const [AF_UNIX, SOCK_DGRAM, MSG_DONTWAIT] = [1, 2, 0x40];

let directory;
let agent;
beforeEach(() => void (directory = mkdtempSync(join(tmpdir(), 'tribune-native-'))));
afterEach(async () => {
  await agent?.dispose();
  rmSync(directory, { recursive: true, force: true });
});

async function startServer(program, environment) {
  const configuration = {
    server: true,
    bootstrap: true,
    node_name: 'native',
    bind_addr: '127.0.0.1',
    client_addr: '127.0.0.1',
    data_dir: join(directory, 'data'),
    ports: await AgentProcess.choosePorts(),
  };
  agent = AgentProcess.inFolder(join(directory, 'agent'), configuration, { program });
  await agent
    .surround({ NOTIFY_SOCKET: join(directory, 'notify'), TRIBUNE_NOTIFY: 'started', ...environment })
    .start()
    .ready();
}

/** Binds the socket to which a service sends its notifications. */
function notifications() {
  const system = libc();
  const address = Buffer.concat([Buffer.from([AF_UNIX, 0]), Buffer.from(join(directory, 'notify'))]);
  const socket = system.func('int socket(int, int, int)')(AF_UNIX, SOCK_DGRAM, 0);
  expect(system.func('int bind(int, const void *, uint32_t)')(socket, address, address.length)).toBe(0);
  const received = new Set();
  return {
    has(message) {
      const buffer = Buffer.alloc(64);
      const length = system.func('long recv(int, void *, size_t, int)')(socket, buffer, buffer.length, MSG_DONTWAIT);
      if (length > 0) received.add(buffer.toString('utf8', 0, length));
      return received.has(message);
    },
    close: () => system.func('int close(int)')(socket),
  };
}

// Where the checkout has downloaded the Node of the packages, npm's cache has its archive.
skipUnless(existsSync(join(ROOT, '.node/bin/node')), 'the Node of the packages').test(
  'the single executable loads its native modules, tells systemd that it is ready, and feeds the watchdog',
  async () => {
    const file = join(directory, 'tribune');
    const cwd = join(ROOT, 'packages/dev/tooling/executable');
    await promisify(execFile)(process.execPath, ['--input-type=module', '-e', BUILD, file], { cwd });
    const systemd = notifications();
    try {
      await startServer([file], { WATCHDOG_USEC: '30000000' });
      expect(agent.process.output).not.toMatch(/koffi|TRIBUNE_NATIVE_MODULE/);
      for (const message of ['READY=1', 'WATCHDOG=1']) await eventually(message, () => systemd.has(message));
    } finally {
      systemd.close();
    }
  },
);

onLinux('its C library').test.each([
  ['koffi/build', /TRIBUNE_NATIVE_MODULE.*Cannot find the native Koffi module/],
  ['msgpackr-extract', /TRIBUNE_NATIVE_MODULE.*msgpackr-extract cannot be loaded/],
])('a program without the native module %s says so once, and runs', async (missing, warning) => {
  const isKept = (path) => !path.includes(`native/${missing}`) && !/\.map$|dist\/(packages|ui)$/.test(path);
  cpSync(join(ROOT, 'dist'), join(directory, 'program'), { recursive: true, filter: isKept });
  await startServer([process.execPath, join(directory, 'program/tribune.js')], {});
  await agent.process.prints(warning);
  expect(agent.process.output.match(/TRIBUNE_NATIVE_MODULE/g)).toHaveLength(1);
});
