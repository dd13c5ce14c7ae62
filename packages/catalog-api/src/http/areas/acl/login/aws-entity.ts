import { elementsIn, textsIn, xmlOf, type Xml } from '@tribune/cloud/remote';

/** A role or user of Amazon's IAM, as its answers name it. */
export interface AwsEntity {
  readonly arn: string;
  readonly name: string;
  readonly id: string;
  readonly account: string;
}

/** Throws unless there is exactly one. */
function textIn(xml: Xml, name: string): string {
  const texts = textsIn(xml, name);
  if (texts.length !== 1) throw new Error(`the answer of Amazon has ${texts.length} elements ${name}, expected 1`);
  return texts[0]!;
}

const ARN = /^arn:([\w-]+):(?:iam|sts)::(\d+):(user|role|assumed-role)\/(.+)$/;

/** The type and the name of a role or user. A session of a role has the name of the role. */
export function namedBy(arn: string): {
  readonly type: 'user' | 'role';
  readonly name: string;
  readonly canonical: string;
} {
  const [, partition, account, kind, rest = ''] = ARN.exec(arn) ?? [];
  const parts = rest.split('/');
  const name = kind === 'assumed-role' ? parts[0] : parts.at(-1);
  if (!name || (kind === 'assumed-role' && parts.length !== 2))
    throw new Error(`unrecognized arn: ${JSON.stringify(arn)}`);
  const type = kind === 'user' ? 'user' : 'role';
  return { type, name, canonical: `arn:${partition}:iam::${account}:${type}/${name}` };
}

/** Who has signed a request for `GetCallerIdentity`. */
export function callerIn(response: string): AwsEntity {
  const xml = xmlOf(response, 'the response of STS');
  const { name, canonical } = namedBy(textIn(xml, 'Arn'));
  // Behind the colon is the name of a session.
  const [id = ''] = textIn(xml, 'UserId').split(':');
  return { arn: canonical, name, id, account: textIn(xml, 'Account') };
}

export interface AwsDetails {
  readonly arn: string;
  readonly id: string;
  readonly path: string;
  readonly tags: ReadonlyMap<string, string>;
}

/** What `GetRole` or `GetUser` tells. */
export function detailsIn(response: string, type: 'user' | 'role'): AwsDetails {
  const xml = xmlOf(response, 'the response of IAM');
  const tags = elementsIn(xml, 'member', 'Tags');
  return {
    arn: textIn(xml, 'Arn'),
    id: textIn(xml, type === 'user' ? 'UserId' : 'RoleId'),
    path: textIn(xml, 'Path'),
    tags: new Map(tags.map((member) => [textIn(member, 'Key'), textsIn(member, 'Value')[0] ?? ''])),
  };
}
