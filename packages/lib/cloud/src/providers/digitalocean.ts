import { allPages, askJson, bearer, urlOf } from '../api';
import { missing, type Provider } from '../discovery/provider';

interface Droplet {
  readonly region?: { readonly slug?: string };
  readonly networks?: { readonly v4?: readonly { readonly type?: string; readonly ip_address: string }[] };
}

interface Droplets {
  readonly droplets?: readonly Droplet[];
  readonly links?: { readonly pages?: { readonly next?: string } };
}

/** Finds the private IPv4 addresses of droplets with a tag. */
export const digitalocean: Provider = {
  names: ['region', 'tag_name', 'api_token', 'endpoint'],
  problem: (given) => missing(given, 'tag_name'),
  async find({ region, tag_name, api_token, endpoint }, env) {
    const token = api_token || env['DIGITALOCEAN_ACCESS_TOKEN'];
    if (!token)
      throw new Error('there are no credentials for DigitalOcean: set api_token or DIGITALOCEAN_ACCESS_TOKEN');
    const base = endpoint || env['DIGITALOCEAN_API_URL'] || 'https://api.digitalocean.com';
    const droplets = await allPages(async (given) => {
      const page = given || '1';
      const url = urlOf(base, '/v2/droplets', { tag_name, per_page: '200', page });
      const { droplets: rows, links } = await askJson<Droplets>({ url, headers: bearer(token) });
      return { rows, next: links?.pages?.next && String(Number(page) + 1) };
    });
    return droplets
      .filter((droplet) => !region || droplet.region?.slug === region)
      .flatMap(({ networks }) => networks?.v4?.find(({ type }) => type === 'private')?.ip_address ?? []);
  },
};
