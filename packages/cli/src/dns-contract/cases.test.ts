import { CASES, PARTS } from './cases';
import { FIXTURES } from './fixtures';
import { isLackOf, satisfies } from './observation';
import { atSite } from './site';

test('every case rejects a missing record, a further record and another response code', () => {
  for (const one of Object.values(CASES).flat()) {
    const [title, , , expected, options] = one;
    const records = typeof expected === 'string' ? [] : expected;
    const lacking = records.length > 0 && !options?.pick ? records.slice(1) : 'REFUSED';
    const wrong = [lacking, [...records, 'other'], 'SERVFAIL', expected.length === 0 ? 'NXDOMAIN' : []];
    expect([title, satisfies(one, expected), wrong.filter((seen) => satisfies(one, seen))]).toEqual([title, true, []]);
  }
});

test("a gateway may refuse what it lacks, and only a node's TXT query may have no records instead", () => {
  const lacking = (seen) => PARTS.filter((part) => isLackOf(part, seen));
  expect(['REFUSED', [], 'NXDOMAIN', ['other']].map(lacking)).toEqual([PARTS, ['metadata'], [], []]);
});

test('a run registers only names with its prefix, and no address of a real network', () => {
  const site = { prefix: 'run-', domain: 'test', datacenter: 'east' };
  for (const [, body] of atSite(site, Object.values(FIXTURES).flat())) {
    const { Node, Name, Address, Service } = body as Record<string, string> & { Service?: Record<string, string> };
    for (const name of [Node, Name, Service?.Service].filter(Boolean)) expect(name).toMatch(/^run-/);
    for (const address of [Address, Service?.Address].filter(Boolean))
      expect(address).toMatch(/^(192\.0\.2\.|198\.51\.100\.|203\.0\.113\.|2001:db8:|run-)|\.invalid$/);
  }
});
