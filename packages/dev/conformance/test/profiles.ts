import { casesOf, intended, resultOf, type Layout, type Result } from './checker';

/** These profiles are asked in the quick tier. */
export const SAMPLE = ['acl', 'dns'];
export const OTHERS = ['dev', 'peering', 'tuned', 'dns-tuned', 'dns-recursor'];

/** Declares a test for each recorded case of these profiles. */
export function testProfiles(profiles: readonly string[], layout: Layout = 'combined'): void {
  // Questions by HTTP wait for answers most of the time, so they are asked together. Those by DNS have short timeouts.
  const results = new Map<string, Promise<Result>>();
  beforeAll(async () => {
    const [byDns, byHttp] = [true, false].map((isDns) => profiles.filter((name) => name.startsWith('dns') === isDns));
    for (const profile of byHttp!) results.set(profile, resultOf(profile, [], layout));
    await Promise.all(results.values());
    for (const profile of byDns!) results.set(profile, Promise.resolve(await resultOf(profile, [], layout)));
  });

  describe.each(profiles)('%s', (profile) => {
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
}
