import { allPages, askJson, bearer, urlOf } from '../api';
import { AZURE_CLOUDS, azureCloud, azureSubscription, azureToken } from '../credentials/azure';
import { missing, type Provider } from '../discovery/provider';
import type { Arguments } from '../discovery/query';

interface NetworkInterface {
  readonly tags?: Readonly<Record<string, string>>;
  readonly properties?: {
    readonly ipConfigurations?: readonly { readonly properties?: { readonly privateIPAddress?: string } }[];
  };
}

const BY_TAG = ['tag_name', 'tag_value'] as const;
const BY_SCALE_SET = ['resource_group', 'vm_scale_set'] as const;

/** Finds the private addresses of network interfaces: those with a tag, or those of a scale set. */
export const azure: Provider = {
  names: [
    'subscription_id',
    'tenant_id',
    'client_id',
    'secret_access_key',
    'environment',
    'endpoint',
    ...BY_TAG,
    ...BY_SCALE_SET,
  ],
  problem(given) {
    const [hasTag, hasScaleSet] = [BY_TAG, BY_SCALE_SET].map((names) => names.some((name) => given[name]));
    if (hasTag === hasScaleSet) return 'give either tag_name and tag_value, or resource_group and vm_scale_set';
    if (!azureCloud(given['environment'])) return `environment must be one of ${[...AZURE_CLOUDS.keys()].join(', ')}`;
    return missing(given, ...(hasTag ? BY_TAG : BY_SCALE_SET));
  },
  async find(given, env) {
    const { tenant_id: tenant, client_id: client, secret_access_key: secret, tag_name, tag_value } = given;
    const cloud = azureCloud(given['environment'])!;
    const headers = bearer(await azureToken(cloud.management, { cloud, tenant, client, secret }, env));
    const subscription = given['subscription_id'] || (await azureSubscription(env));
    const first = listUrl(given['endpoint'] || cloud.management, subscription, given);
    const interfaces = await allPages(async (link) => {
      const url = link === '' ? first : new URL(link);
      if (url.origin !== first.origin) throw new Error(`the next page is at another host, ${url.host}`);
      const page = await askJson<{ value?: NetworkInterface[]; nextLink?: string }>({ url, headers });
      return { rows: page.value, next: page.nextLink };
    });
    return interfaces
      .filter(({ tags }) => !tag_name || tags?.[tag_name] === tag_value)
      .flatMap(({ properties }) => properties?.ipConfigurations ?? [])
      .flatMap(({ properties }) => properties?.privateIPAddress ?? []);
  },
};

function listUrl(endpoint: string, subscription: string, { resource_group, vm_scale_set }: Arguments): URL {
  const pathOf = (...names: readonly string[]): string =>
    `/${['subscriptions', subscription, ...names, 'networkInterfaces'].map(encodeURIComponent).join('/')}`;
  if (!resource_group)
    return urlOf(endpoint, pathOf('providers', 'Microsoft.Network'), { 'api-version': '2022-11-01' });
  const scaleSet = ['providers', 'Microsoft.Compute', 'virtualMachineScaleSets', vm_scale_set!];
  return urlOf(endpoint, pathOf('resourceGroups', resource_group, ...scaleSet), { 'api-version': '2018-10-01' });
}
