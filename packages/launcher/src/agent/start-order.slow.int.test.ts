import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { freePort } from '@tribune/testkit';

// Starts what users start, so it needs the build: `npm run build` (which `npm test` does first).
const LAUNCHER = join(__dirname, '../../dist/index.js');

interface Report {
  readonly lateModules: readonly string[];
  /** Both are processor times. A slow or busy machine changes them alike. */
  readonly longestTurnMs: number;
  readonly loadingMs: number;
}

/** From the moment when other agents can probe this one, until it runs. */
const watchedStart = (ports: string): string => `
  const { Socket } = require('node:dgram');
  const { bind } = Socket.prototype;
  const loaded = () => Object.keys(require.cache);
  let early;
  let longestTurnMs = 0;
  let loadingMs;
  Socket.prototype.bind = function (...argv) {
    if (!early) {
      early = new Set(loaded());
      let last = process.cpuUsage();
      loadingMs = (last.user + last.system) / 1000;
      const look = () => {
        const { user, system } = process.cpuUsage(last);
        longestTurnMs = Math.max(longestTurnMs, (user + system) / 1000);
        last = process.cpuUsage();
      };
      setInterval(look, 1).unref();
    }
    return bind.apply(this, argv);
  };
  const { write } = process.stdout;
  process.stdout.write = (text, ...rest) => {
    if (String(text).includes('agent running'))
      process.send({ lateModules: loaded().filter((name) => !early.has(name)), longestTurnMs, loadingMs }, () => process.exit());
    return write.call(process.stdout, text, ...rest);
  };
  require(${JSON.stringify(LAUNCHER)}).runAgent(['-dev', '-bind=127.0.0.1', '-hcl', ${JSON.stringify(ports)}]);
`;

test('after joining, an agent loads no modules and does not block its event loop', async () => {
  const names = ['http', 'dns', 'grpc', 'server', 'serf_lan'];
  const ports = await Promise.all(names.map(async (name) => `${name} = ${await freePort()}`));
  const program = watchedStart(`ports { ${ports.join(' ')} serf_wan = -1 }`);
  const agent = spawn(process.execPath, ['-e', program], { stdio: ['ignore', 'ignore', 'inherit', 'ipc'] });
  const [report] = (await once(agent, 'message')) as [Report];
  expect(report.lateModules).toEqual([]);
  expect(report.longestTurnMs).toBeLessThan(report.loadingMs / 2);
});
