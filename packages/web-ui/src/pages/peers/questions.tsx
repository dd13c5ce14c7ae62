import { signal } from '@preact/signals';
import { call } from '../../api/request';
import { Button } from '../../parts/button';
import { copyText } from '../../parts/copy';
import { Field } from '../../parts/field';
import { ask, type Explanation } from '../../shell/question';
import { go, href } from '../../shell/router';
import type { Peering } from './peering';
import styles from './peers.module.css';

const name = signal('');
const peeringToken = signal('');

const NameField = () => (
  <Field
    label="Name of the other cluster"
    value={name.value}
    onInput={(value) => (name.value = value)}
    autofocus
    isRequired
  />
);

/** The first step: a token for the operators of the other cluster. */
export function askToInvite(): void {
  name.value = '';
  ask({
    title: 'Invite a cluster',
    text: 'You get a token. The other cluster uses it to connect, once.',
    children: <NameField />,
    commands: () => [{ name: 'peering generate-token', flags: { name: name.peek() } }],
    verb: 'Generate the token',
    act: async () => {
      const { PeeringToken } = await call('POST /v1/peering/token', {}, { PeerName: name.peek() });
      return handOver(PeeringToken);
    },
  });
}

const handOver = (token: string): Explanation => ({
  title: 'Give this token to the other cluster',
  text: 'Whoever has it can connect as this peer. It is not shown again.',
  children: (
    <div class={styles.token}>
      <pre tabIndex={0}>{token}</pre>
      <Button icon="copy" autofocus onClick={() => void copyText(token)}>
        Copy
      </Button>
    </div>
  ),
});

/** The second step, in the other cluster. */
export function askToAccept(): void {
  name.value = peeringToken.value = '';
  ask({
    title: 'Accept an invitation',
    children: (
      <>
        <NameField />
        <TokenField />
      </>
    ),
    // Others can see the arguments of a command, so the token is read from the terminal.
    commands: () => [{ name: 'peering establish', flags: { name: name.peek(), 'peering-token': '-' } }],
    verb: 'Connect',
    act: async () => {
      const given = { PeerName: name.peek(), PeeringToken: peeringToken.peek().trim() };
      await call('POST /v1/peering/establish', {}, given);
      return `Connected with ${name.peek()}`;
    },
  });
}

const TokenField = () => (
  <Field
    label="Peering token"
    value={peeringToken.value}
    onInput={(value) => (peeringToken.value = value)}
    isRequired
  />
);

export const askToRemove = ({ ID, Name, StreamStatus }: Peering): void =>
  ask({
    title: `Remove the peering with ${Name}?`,
    text: 'The clusters will no longer see each other’s services.',
    facts: [
      ['Imported services', String(StreamStatus.ImportedServices?.length ?? 0)],
      ['Exported services', String(StreamStatus.ExportedServices?.length ?? 0)],
    ],
    commands: () => [{ name: 'peering delete', flags: { name: Name } }],
    verb: 'Remove',
    act: async () => {
      await call('DELETE /v1/peering/{name}', { name: Name, id: ID });
      go(href('peers'), 'replace');
      return `${Name} was removed`;
    },
  });
