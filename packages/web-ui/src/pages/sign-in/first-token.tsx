import { useState } from 'preact/hooks';
import { problemOf } from '../../api/problem';
import { call } from '../../api/request';
import { Button } from '../../parts/button';
import { Command } from '../../parts/command';
import { go, href } from '../../shell/router';
import { keep } from './own-token';
import styles from './sign-in.module.css';

interface FirstTokenProps {
  /** Undefined until it is created. */
  readonly secret: string | undefined;
  readonly onCreated: (secret: string) => void;
}

/** The servers create the first token for whoever asks first, once. */
export function FirstToken({ secret, onCreated }: FirstTokenProps) {
  const [problem, setProblem] = useState('');
  const create = async (): Promise<void> => {
    try {
      const own = await call('PUT /v1/acl/bootstrap', {}, undefined, '');
      onCreated(own.SecretID);
      keep(own.SecretID, own, false);
    } catch (error) {
      setProblem(problemOf(error).message);
    }
  };
  if (secret === undefined)
    return (
      <section class={styles.first}>
        <h2>Nobody has a token yet</h2>
        <p>The bootstrap token has all permissions. Use it to create all other tokens.</p>
        {problem && <p role="alert">{problem}</p>}
        <Button look="main" onClick={() => void create()}>
          Create the bootstrap token
        </Button>
      </section>
    );
  return (
    <section class={styles.first}>
      <h2>This is the bootstrap token</h2>
      <p>Keep it in a safe place: it is shown only now. You are signed in with it.</p>
      <Command text={secret} />
      <Button look="main" onClick={() => go(href('overview'), 'replace')}>
        I have saved it
      </Button>
    </section>
  );
}
