import { existsSync, readFileSync } from 'node:fs';
import { Kubernetes } from '../../src/lab/kubernetes/cluster';

const SETTINGS = ['vm/overcommit_memory', 'kernel/panic', 'kernel/panic_on_oops', 'net/ipv4/ip_forward'];
const machine = (): readonly string[] =>
  [...SETTINGS.map((name) => `/proc/sys/${name}`), '/proc/net/route'].map((path) => readFileSync(path, 'utf8'));

test('the lab has no route out, changes no setting of the machine, and leaves no files', async () => {
  const before = machine();
  const kubernetes = await Kubernetes.start({ nodes: 2, images: [] });
  const directory = (await kubernetes.run('pwd')).trim();
  try {
    for (const shell of [kubernetes, ...kubernetes.nodes]) expect(await shell.run('ip route')).toMatch(/^(10\..*\n)+$/);
    expect(machine()).toEqual(before);
  } finally {
    await kubernetes.dispose();
  }
  expect(existsSync(directory)).toBe(false);
});
