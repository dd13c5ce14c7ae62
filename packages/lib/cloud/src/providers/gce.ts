import { allPages, askJson, bearer, urlOf } from '../api';
import { googleProject, googleToken } from '../credentials/google';
import { missing, type Provider } from '../discovery/provider';
import type { Arguments } from '../discovery/query';

interface Instance {
  readonly tags?: { readonly items?: readonly string[] };
  readonly labels?: Readonly<Record<string, string>>;
  readonly networkInterfaces?: readonly { readonly networkIP?: string }[];
}

const SCOPE = 'https://www.googleapis.com/auth/compute.readonly';
/** A project has more than a hundred zones. */
const ZONES_AT_ONCE = 8;

/** Finds the internal addresses of Compute Engine instances with a network tag, a label, or both. */
export const gce: Provider = {
  names: ['project_name', 'zone_pattern', 'tag_value', 'label_key', 'label_value', 'credentials_file', 'endpoint'],
  problem: (given) => (given['label_key'] ? missing(given, 'label_value') : missing(given, 'tag_value')),
  async find(given, env) {
    const { project_name, zone_pattern, credentials_file, endpoint } = given;
    const project = encodeURIComponent(project_name || (await googleProject(env, credentials_file)));
    const headers = bearer(await googleToken(SCOPE, env, credentials_file));
    const base = `${endpoint || 'https://compute.googleapis.com'}/`.replace(/\/+$/, `/compute/v1/projects/${project}`);
    const list = <Row>(path: string, filter?: string): Promise<readonly Row[]> =>
      allPages(async (pageToken) => {
        const url = urlOf(base, path, { filter, pageToken });
        const page = await askJson<{ items?: Row[]; nextPageToken?: string }>({ url, headers });
        return { rows: page.items, next: page.nextPageToken };
      });
    const zones = await list<{ readonly name: string }>('/zones', zone_pattern && `name eq ${zone_pattern}`);
    const instances: Instance[] = [];
    for (let at = 0; at < zones.length; at += ZONES_AT_ONCE) {
      const paths = zones
        .slice(at, at + ZONES_AT_ONCE)
        .map(({ name }) => `/zones/${encodeURIComponent(name)}/instances`);
      instances.push(...(await Promise.all(paths.map((path) => list<Instance>(path)))).flat());
    }
    return instances.filter((one) => matches(one, given)).flatMap((one) => one.networkInterfaces?.[0]?.networkIP ?? []);
  },
};

const matches = ({ tags, labels }: Instance, { tag_value, label_key, label_value }: Arguments): boolean =>
  (!tag_value || tags?.items?.includes(tag_value) === true) && (!label_key || labels?.[label_key] === label_value);
