import type { Environment } from '../remote/request';

/** A group of AWS regions with its own domain and its own IAM. */
interface Partition {
  readonly regionPrefix: string;
  readonly domain: string;
  readonly iamHost: string;
  /** Requests to IAM are signed for this region. */
  readonly iamRegion: string;
}

/** The first partition whose prefix matches a region applies, so the commercial one comes last. */
const PARTITIONS: readonly Partition[] = [
  { regionPrefix: 'cn-', domain: 'amazonaws.com.cn', iamHost: 'iam.cn-north-1', iamRegion: 'cn-north-1' },
  { regionPrefix: 'us-gov-', domain: 'amazonaws.com', iamHost: 'iam.us-gov', iamRegion: 'us-gov-west-1' },
  { regionPrefix: 'eusc-', domain: 'amazonaws.eu', iamHost: 'iam.eusc-de-east-1', iamRegion: 'eusc-de-east-1' },
  { regionPrefix: '', domain: 'amazonaws.com', iamHost: 'iam', iamRegion: 'us-east-1' },
];

const partitionOf = (region: string): Partition =>
  PARTITIONS.find(({ regionPrefix }) => region.startsWith(regionPrefix))!;

/** Returns the URL of a regional service, such as `https://sts.eu-west-1.amazonaws.com`. */
export const regionalEndpoint = (service: string, region: string): string =>
  `https://${service}.${region}.${partitionOf(region).domain}`;

/** The domains whose endpoints have IPv6 addresses, too. */
const DUAL_STACK_DOMAINS: Readonly<Record<string, string>> = {
  'amazonaws.com': 'api.aws',
  'amazonaws.com.cn': 'api.amazonwebservices.com.cn',
  'amazonaws.eu': 'api.amazonwebservices.eu',
};

/** Returns the URL of EC2, ECS or STS in the variant that `AWS_USE_DUALSTACK_ENDPOINT` and `AWS_USE_FIPS_ENDPOINT` ask for. */
export function preferredEndpoint(service: string, region: string, env: Environment): string {
  const asksFor = (variant: string): boolean => env[`AWS_USE_${variant}_ENDPOINT`]?.toLowerCase() === 'true';
  const { domain, regionPrefix } = partitionOf(region);
  const isDual = asksFor('DUALSTACK');
  // In GovCloud, the usual endpoints of EC2 and STS are those for FIPS.
  const isFipsAnyway = regionPrefix === 'us-gov-' && !isDual && service !== 'ecs';
  const name = asksFor('FIPS') && !isFipsAnyway ? `${service}-fips` : service;
  return `https://${name}.${region}.${isDual ? DUAL_STACK_DOMAINS[domain] : domain}`;
}

/** Returns the URL of the IAM that serves a region, and the region that its requests are signed for. */
export function iamEndpoint(region: string): { readonly url: string; readonly region: string } {
  const { iamHost, domain, iamRegion } = partitionOf(region);
  return { url: `https://${iamHost}.${domain}`, region: iamRegion };
}

const REGION = /^[a-z]{2,4}(?:-[a-z]+)+-\d+$/;

/**
 * Tells whether AWS itself runs `service` at `host`, in `region` unless that is empty. Similar names, such as
 * `sts.bucket.s3.amazonaws.com`, belong to customers.
 */
export function isAwsHost(host: string, service: string, region: string): boolean {
  const [first, second = ''] = host.split('.');
  if (first !== service && first !== `${service}-fips`) return false;
  if (region !== '' && second !== region) return false;
  if (REGION.test(second)) return `https://${host}` === regionalEndpoint(first, second);
  return host === `${first}.amazonaws.com` || (service === 'iam' && host === `${first}.us-gov.amazonaws.com`);
}
