import { useState } from 'preact/hooks';
import { Button } from '../../../parts/button';
import { Copy } from '../../../parts/copy';
import { Facts } from '../../../parts/facts';
import { Section } from '../../../parts/section';
import { Since } from '../../../parts/time';
import { datacenter, href } from '../../../shell/router';
import type { Token } from '../objects';
import { LastUse } from './last-use';
import { Until } from './until';

export const isHidden = ({ SecretID }: Token): boolean => SecretID === '<hidden>';

export const TokenFacts = ({ token }: { readonly token: Token }) => (
  <Section title="Token">
    <Facts
      facts={[
        ['Accessor ID', <Copy text={token.AccessorID} />],
        ['Secret ID', <Secret key={token.AccessorID} token={token} />],
        ['Valid in', token.Local ? `only ${datacenter.value}` : 'all datacenters'],
        ['Created', <Since at={token.CreateTime} />],
        ['Expires', <Until at={token.ExpirationTime} />],
        ['Last use', <LastUse token={token} hasPlace />],
        ['Permissions', <a href={`${href('access', 'why')}?accessor=${token.AccessorID}`}>Why denied?</a>],
        ['From login', token.AuthMethod && <MethodLink name={token.AuthMethod} />],
      ]}
    />
  </Section>
);

const MethodLink = ({ name }: { readonly name: string }) => <a href={href('access', 'auth-methods', name)}>{name}</a>;

/** Somebody may be looking over the shoulder: shown on request, and only until the page is left. */
function Secret({ token }: { readonly token: Token }) {
  const [isShown, setShown] = useState(false);
  if (isShown) return <Copy text={token.SecretID} />;
  return (
    <Button look="quiet" onClick={() => setShown(true)} isOff={isHidden(token) && 'Needs acl:write'}>
      Show
    </Button>
  );
}
