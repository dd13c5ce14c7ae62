import { seededRandom } from '@tribune/platform';
import type { Layout } from '@tribune/testkit';
import type { ClusterOptions } from '../cluster';
import type { Builds } from '../rollout';
import { DATA_DIR, NAMESPACE } from '../settings';

/** Each is one way in which a run differs from a combined cluster in production shape. */
export const SWITCHES = [
  'apart',
  'small-sizes',
  'slow-readers',
  'upgrade',
  'operator',
  'rate-limits',
  'short-ttls',
  'down-deny',
  'no-stored-answers',
  'snapshots',
  'audit',
  'no-acls',
  'no-tenants',
  'no-tls',
] as const;
export type Switch = (typeof SWITCHES)[number];

/** The options that all searches with whole agents have. */
export interface VariedRun extends Pick<ClusterOptions, 'seed' | 'print' | 'layout'> {
  /** @default none */
  readonly switches?: readonly Switch[] | undefined;
  /** The switch `upgrade` needs the previous release. */
  readonly builds?: Builds | undefined;
}

export const SNAPSHOTS = { path: `${DATA_DIR}/saved-snapshots`, intervalMs: 30_000 };
export const AUDIT_LOG = `${DATA_DIR}/audit.json`;
/** The agents' files name this service for their stored answers. Nobody asks for it before an outage. */
export const RESERVE = 'reserve';

/** The workloads stay below these rates, so a limit must change no answer. */
const RATES = { read_rate: 10_000, write_rate: 10_000 };

/** The applications get their namespace from their token, so a run without ACLs has no tenants. */
export const consistent = (given: readonly Switch[]): Switch[] =>
  SWITCHES.filter((one) => given.includes(one) || (one === 'no-tenants' && given.includes('no-acls')));

/** Chooses about half of the switches, and fewer of those that take something away. */
export function switchesOf(seed: number): Switch[] {
  const random = seededRandom(seed);
  return consistent(SWITCHES.filter((one) => random.next() < (one.startsWith('no-') ? 0.2 : 0.5)));
}

/** @param apart the layout that the switch `apart` means in this search */
export function clusterOptionsOf(run: VariedRun, settings: object, apart: Layout = 'apart'): ClusterOptions {
  const { seed, print, switches = [], builds } = run;
  const has = (one: Switch): boolean => consistent(switches).includes(one);
  const random = seededRandom(seed + 1);
  const pick = <T>(choices: readonly T[]): T => choices[random.integer(choices.length)]!;
  if (has('upgrade') && !builds?.previous) throw new Error('the switch upgrade needs a build of the previous release');
  const services = [has('no-tenants') ? RESERVE : `${NAMESPACE}/${RESERVE}`];
  const snapshot = { interval: `${SNAPSHOTS.intervalMs}ms`, retain: 2 };
  return {
    ...{ seed, print, hasAcls: !has('no-acls'), hasTenants: !has('no-tenants'), hasTls: !has('no-tls') },
    layout: run.layout ?? (has('apart') ? apart : 'combined'),
    sizes: has('small-sizes') ? pick(['mixed', 'mixed', 'smallest']) : 'default',
    hasSlowReaders: has('slow-readers'),
    builds: has('upgrade') ? builds : { current: builds?.current },
    acl: { ...(has('short-ttls') && { token_ttl: '10s' }), ...(has('down-deny') && { down_policy: 'deny' }) },
    serverSettings: {
      ...(has('rate-limits') && { limits: { request_limits: { mode: pick(['permissive', 'enforcing']), ...RATES } } }),
      ...(has('snapshots') && { snapshot_agent: { snapshot, local_storage: { path: SNAPSHOTS.path } } }),
    },
    settings: {
      stored_answers: has('no-stored-answers') ? { enabled: false } : { services },
      ...(has('audit') && { audit: { enabled: true, sink: { file: { path: AUDIT_LOG } } } }),
      ...settings,
    },
  };
}

/** Returns the command that repeats a run of a search. */
export function replayCommand(search: string, { seed, layout, switches = [], builds }: VariedRun, own: object): string {
  const given = Object.entries({
    ...own,
    layout,
    with: switches,
    build: builds?.current,
    previous: builds?.previous,
  }).filter(([, value]) => value !== undefined);
  return `replay: npm run sim -- ${search} --seed ${seed}${given.map((one) => ` --${one.join('=')}`).join('')} --log`;
}
