import { iamEndpoint, isAwsHost, preferredEndpoint, regionalEndpoint } from './partitions';

test.each([
  ['eu-west-1', 'sts.eu-west-1.amazonaws.com', 'iam.amazonaws.com', 'us-east-1'],
  ['us-gov-east-1', 'sts.us-gov-east-1.amazonaws.com', 'iam.us-gov.amazonaws.com', 'us-gov-west-1'],
  ['cn-northwest-1', 'sts.cn-northwest-1.amazonaws.com.cn', 'iam.cn-north-1.amazonaws.com.cn', 'cn-north-1'],
  ['eusc-de-east-1', 'sts.eusc-de-east-1.amazonaws.eu', 'iam.eusc-de-east-1.amazonaws.eu', 'eusc-de-east-1'],
])('the endpoints of %s are recognised as those of AWS', (region, sts, iam, iamRegion) => {
  expect(regionalEndpoint('sts', region)).toBe(`https://${sts}`);
  expect(iamEndpoint(region)).toEqual({ url: `https://${iam}`, region: iamRegion });
  expect([isAwsHost(sts, 'sts', ''), isAwsHost(sts, 'sts', region), isAwsHost(iam, 'iam', '')]).not.toContain(false);
});

test.each([
  ['sts.bucket.s3.amazonaws.com', ''],
  ['sts.s3-website-us-east-1.amazonaws.com', ''],
  ['sts.s3.amazonaws.com', ''],
  ['sts.eu-west-1.amazonaws.com.example.com', ''],
  ['sts.us-gov.amazonaws.com', ''],
  ['sts.eu-west-1.amazonaws.com', 'us-east-1'],
  ['sts.amazonaws.com', 'us-east-1'],
])('%s is not STS in the region "%s"', (host, region) => expect(isAwsHost(host, 'sts', region)).toBe(false));

test.each([
  ['eu-west-1', '', '', 'ec2.eu-west-1.amazonaws.com'],
  ['eu-west-1', 'true', 'false', 'ec2.eu-west-1.api.aws'],
  ['us-east-1', '', 'TRUE', 'ec2-fips.us-east-1.amazonaws.com'],
  ['us-east-1', 'true', 'true', 'ec2-fips.us-east-1.api.aws'],
  ['us-gov-west-1', '', 'true', 'ec2.us-gov-west-1.amazonaws.com'],
])('EC2 in %s, with dual stack "%s" and FIPS "%s", is at %s', (region, dual, fips, host) => {
  const env = { AWS_USE_DUALSTACK_ENDPOINT: dual, AWS_USE_FIPS_ENDPOINT: fips };
  expect(preferredEndpoint('ec2', region, env)).toBe(`https://${host}`);
});
