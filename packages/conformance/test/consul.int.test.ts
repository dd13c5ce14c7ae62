import { casesOf, intended, resultOf, type Result } from './checker';

const PROFILES = ['dev', 'acl', 'peering', 'dns', 'dns-tuned', 'dns-recursor'];

// Questions by HTTP wait for answers most of the time, so they are asked together. Those by DNS have short timeouts.
const results = new Map<string, Promise<Result>>();
beforeAll(async () => {
  const [byDns, byHttp] = [true, false].map((isDns) => PROFILES.filter((name) => name.startsWith('dns') === isDns));
  for (const profile of byHttp!) results.set(profile, resultOf(profile));
  await Promise.all(results.values());
  for (const profile of byDns!) results.set(profile, Promise.resolve(await resultOf(profile)));
});

describe.each(PROFILES)('%s', (profile) => {
  let result: Result;
  beforeAll(async () => {
    result = await results.get(profile)!;
  });

  // A case that was not asked has no differences.
  test('all recorded cases are asked, and no others', () => {
    expect(result.asked.toSorted()).toEqual(casesOf(profile).sort());
  });

  test.each(casesOf(profile))('%s', (name) => {
    const differences = result.differences.get(name);
    if (intended[name] === undefined) expect(differences ?? []).toEqual([]);
    else expect(differences).toBeDefined();
  });
});

test('every intended difference names a case', () => {
  const names = new Set(PROFILES.flatMap(casesOf));
  expect(Object.keys(intended).filter((name) => !names.has(name))).toEqual([]);
});
