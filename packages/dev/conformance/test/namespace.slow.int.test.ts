import { join } from 'node:path';
import { casesOf, intended, read, resultOf, type Result } from './checker';

const BY_HTTP = ['dev', 'acl', 'peering'];
const BY_DNS = ['dns', 'dns-tuned', 'dns-recursor'];
const PROFILES = [...BY_HTTP, ...BY_DNS];
/** The cases that cannot apply inside a namespace, by reason. */
const reasons = read(join(__dirname, 'namespace-differences.json')) as Record<string, string[]>;
const excused = new Set(Object.values(reasons).flat());

const results = new Map<string, Result>();
beforeAll(async () => {
  const ask = async (profile: string) => results.set(profile, await resultOf(profile, ['--in-namespace']));
  // DNS queries have short timeouts, so they do not share the machine with the others.
  await Promise.all(BY_HTTP.map(ask));
  for (const profile of BY_DNS) await ask(profile);
});

describe.each(PROFILES)('%s inside a namespace', (profile) => {
  test('every case is answered as by Consul, except for those with a reason', () => {
    const { asked, differences } = results.get(profile);
    const failing = casesOf(profile).filter(
      (name) => !intended[name] && (differences.has(name) || !asked.includes(name)),
    );
    expect(failing.filter((name) => !excused.has(name)).map((name) => [name, differences.get(name)])).toEqual([]);
    expect(casesOf(profile).filter((name) => excused.has(name))).toEqual(failing);
  });

  test('no response contains the marker', () => {
    const all = [...results.get(profile).differences.values()].flat();
    expect(all.filter(({ kind }) => kind === 'marker')).toEqual([]);
  });
});

test('every reason names cases', () => {
  const names = new Set(PROFILES.flatMap(casesOf));
  expect([...excused].filter((name) => !names.has(name))).toEqual([]);
});
