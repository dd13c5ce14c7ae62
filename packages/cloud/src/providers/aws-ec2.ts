import { FORM } from '@tribune/platform/aws';
import { elementsIn } from '@tribune/platform/remote';
import { allPages } from '../api';
import type { Arguments } from '../discovery/query';

/** Sends a signed call to one service in one region, and returns the text of the response. */
export type AwsApi = (headers: Readonly<Record<string, string>>, body: string) => Promise<string>;

/** An instance has its primary addresses as members of its own, and all others within its network interfaces. */
const withoutInterfaces = (xml: string): string => xml.replace(/<networkInterfaceSet>.*?<\/networkInterfaceSet>/gs, '');

const READERS: Readonly<Record<string, (xml: string) => readonly string[]>> = {
  private_v4: (xml) => elementsIn(withoutInterfaces(xml), 'privateIpAddress'),
  public_v4: (xml) => elementsIn(withoutInterfaces(xml), 'ipAddress'),
  public_v6: (xml) => elementsIn(xml, 'ipv6Address'),
};

export const ADDRESS_TYPES: readonly string[] = Object.keys(READERS);

export function instanceAddresses(
  ask: AwsApi,
  { tag_key, tag_value, addr_type }: Arguments,
): Promise<readonly string[]> {
  const call = {
    Action: 'DescribeInstances',
    Version: '2016-11-15',
    MaxResults: '250',
    'Filter.1.Name': `tag:${tag_key}`,
    'Filter.1.Value.1': tag_value!,
    'Filter.2.Name': 'instance-state-name',
    'Filter.2.Value.1': 'running',
  };
  return allPages(async (NextToken) => {
    const xml = await ask(FORM, new URLSearchParams({ ...call, ...(NextToken && { NextToken }) }).toString());
    return { rows: READERS[addr_type || 'private_v4']!(xml).filter(Boolean), next: elementsIn(xml, 'nextToken')[0] };
  });
}
