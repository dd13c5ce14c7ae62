import { isOfConsul, sortedMembers, statusOf, versionOf, type Member } from './members';

const member = (Name: string, Status: number, role = 'node'): Member => ({
  ...{ Name, Status, Addr: '10.0.0.1', Port: 8301 },
  Tags: { role, build: '1.22.7:abc' },
});

test('failed members come first, then servers, then the others by name', () => {
  const members = [member('b', 1), member('s', 1, 'consul'), member('x', 4), member('a', 1)];
  expect(sortedMembers(members).map(({ Name }) => Name)).toEqual(['x', 's', 'a', 'b']);
});

test('numbers and tags have names', () => {
  expect(statusOf(member('a', 4))).toBe('failed');
  expect(statusOf(member('a', 99))).toBe('none');
  expect(versionOf(member('a', 1))).toBe('1.22.7');
  expect(versionOf({ ...member('a', 1), Tags: { build: '2.1.0:tribune', tribune: '0.3.0' } })).toBe('Tribune 0.3.0');
  expect(isOfConsul(member('a', 1))).toBe(true);
});
