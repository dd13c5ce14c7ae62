// A seventh host runs the same program as on real machines, and reaches the others with SSH.
import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { ROOT } from '@tribune/testkit';
import { HostLab } from '../../src/lab/hosts/host-lab';

const { hours, seed, scale, from, to, out } = JSON.parse(process.env.TRIBUNE_ENDURANCE);
const ADDRESSES = {
  ...{ 'server-1': '10.0.0.11', 'server-2': '10.0.0.12', 'server-3': '10.0.0.13' },
  ...{ 'client-1': '10.0.0.21', 'client-2': '10.0.0.22', 'client-3': '10.0.0.23' },
};
const COMMAND = `/mnt/node/node /mnt/checkout/packages/dev/bench/bin/endurance.mjs --hosts ${Object.values(ADDRESSES).join()} \\
  --hours ${hours} --seed ${seed} --scale ${scale} --from /mnt/from --to /mnt/to --out results`;

let lab;
afterAll(() => lab?.dispose());

test(
  `a cluster lives through ${hours} hours of load and operations`,
  async () => {
    lab = await HostLab.start({ from, to, checkout: ROOT, node: dirname(process.execPath) });
    const [operator] = await Promise.all(
      Object.entries({ operator: '10.0.0.2', ...ADDRESSES }).map((host) => lab.add(...host)),
    );
    const pathOf = (name) => operator.pathOf(`/root/${name}`);
    await operator.run('mkdir results; touch output');
    await operator.start('endurance', `${COMMAND} &> output; echo $? > status`);
    for (let printed = 0, isOver = false; !isOver; await pause(5_000)) {
      isOver = existsSync(pathOf('status'));
      const output = readFileSync(pathOf('output'));
      process.stdout.write(output.subarray(printed));
      printed = output.length;
      mkdirSync(out, { recursive: true });
      for (const name of readdirSync(pathOf('results'))) copyFileSync(pathOf(`results/${name}`), join(out, name));
    }
    expect(readFileSync(pathOf('status'), 'utf8')).toBe('0\n');
  },
  Math.min((hours + 1) * 3_600_000, 2 ** 31 - 1),
);
