import type { AuthorityConfiguration } from '../certificate-authority';
import { SettingValues } from './setting-values';

/** Where the root certificate is, if it belongs to a private certificate authority of AWS. */
export interface AwsAuthoritySettings {
  /** Undefined: one that the leader creates. */
  readonly existing?: { readonly arn: string; readonly region: string };
}

const ARN = /^arn:[\w-]+:acm-pca:([a-z\d-]+):\d+:certificate-authority\/[\w-]+$/;

export function awsAuthoritySettings(config: AuthorityConfiguration['config']): AwsAuthoritySettings {
  const arn = new SettingValues(config).text('ExistingARN');
  if (arn === '') return {};
  const [, region] = ARN.exec(arn) ?? [];
  if (region === undefined)
    throw new Error(`ExistingARN is not that of a certificate authority: ${JSON.stringify(arn)}`);
  return { existing: { arn, region } };
}
