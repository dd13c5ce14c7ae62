import { createHash } from 'node:crypto';
import { nodeIdOfHost } from './host-id';

const machine = (files: Record<string, string>) => (path: string) => files[path] ?? '';

test('the id is a hash of that of the hardware, else of the installation', () => {
  const uuid = '4C4C4544-0051-3510-8052-B4C04F4A4D32';
  const hash = createHash('sha512').update(uuid.toLowerCase()).digest('hex');
  const expected = [0, 8, 12, 16, 20, 32].slice(0, 5).map((from, at, all) => hash.slice(from, all[at + 1] ?? 32));
  const files = { '/sys/class/dmi/id/product_uuid': `${uuid}\n`, '/etc/machine-id': `${'ab'.repeat(16)}\n` };
  expect(nodeIdOfHost(machine(files))).toBe(expected.join('-'));
  const { '/etc/machine-id': id } = files;
  expect(nodeIdOfHost(machine({ '/etc/machine-id': id }))).toMatch(/^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/);
  expect(nodeIdOfHost(machine({}))).toBeUndefined();
});
