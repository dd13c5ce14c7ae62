import { ownerOf } from './check-owner';

const SERVERS = ['server-1', 'server-2', 'server-3', 'server-4', 'server-5'];
const CHECKS = Array.from({ length: 5_000 }, (_, i) => `service:web-${i}`);

test('each server runs about the same number of checks', () => {
  const counts = new Map<string, number>();
  for (const check of CHECKS) counts.set(ownerOf(check, SERVERS)!, (counts.get(ownerOf(check, SERVERS)!) ?? 0) + 1);
  for (const server of SERVERS) expect(counts.get(server)).toBeGreaterThan(850);
});

test('when a server fails, only its checks move, to all others', () => {
  const [failed, ...others] = SERVERS;
  const moved = CHECKS.filter((check) => ownerOf(check, SERVERS) !== ownerOf(check, others));
  expect(moved.every((check) => ownerOf(check, SERVERS) === failed)).toBe(true);
  expect(new Set(moved.map((check) => ownerOf(check, others))).size).toBe(others.length);
});

test('nobody runs checks without servers', () => {
  expect(ownerOf('service:web', [])).toBeUndefined();
});
