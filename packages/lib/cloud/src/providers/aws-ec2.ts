import { allPages } from '../api';
import { FORM } from '../aws';
import type { Arguments } from '../discovery/query';
import { elementsIn, textsIn, xmlOf, type Xml } from '../remote';

/** Sends a signed call to one service in one region, and returns the text of the response. */
export type AwsApi = (headers: Readonly<Record<string, string>>, body: string) => Promise<string>;

/** An instance has its primary addresses as members of its own, and all others within its network interfaces. */
const primary = (xml: Xml, name: string): readonly string[] =>
  elementsIn(xml, name, 'item')
    .filter(({ parentNode }) => parentNode?.parentNode?.nodeName === 'instancesSet')
    .map(({ textContent }) => textContent ?? '');

const READERS: Readonly<Record<string, (xml: Xml) => readonly string[]>> = {
  private_v4: (xml) => primary(xml, 'privateIpAddress'),
  public_v4: (xml) => primary(xml, 'ipAddress'),
  public_v6: (xml) => textsIn(xml, 'ipv6Address'),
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
    const text = await ask(FORM, new URLSearchParams({ ...call, ...(NextToken && { NextToken }) }).toString());
    const xml = xmlOf(text, 'the response of EC2');
    return { rows: READERS[addr_type || 'private_v4']!(xml).filter(Boolean), next: textsIn(xml, 'nextToken')[0] };
  });
}
