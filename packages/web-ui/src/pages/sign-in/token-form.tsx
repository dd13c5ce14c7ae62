import { useState } from 'preact/hooks';
import { problemOf } from '../../api/problem';
import { Button } from '../../parts/button';
import { Field } from '../../parts/field';
import { go, placeBefore } from '../../shell/router';
import { signInWith } from './own-token';

export function TokenForm({ isRemembered }: { readonly isRemembered: boolean }) {
  const [secret, setSecret] = useState('');
  const [problem, setProblem] = useState('');
  const [isBusy, setBusy] = useState(false);
  const signIn = async (event: Event): Promise<void> => {
    event.preventDefault();
    setProblem('');
    setBusy(true);
    try {
      await signInWith(secret.trim(), isRemembered);
      go(placeBefore(), 'replace');
    } catch (error) {
      const { kind, message } = problemOf(error);
      setProblem(kind === 'token' ? 'The agent does not know this token.' : `The token was not checked: ${message}`);
    }
    setBusy(false);
  };
  return (
    <form onSubmit={(event) => void signIn(event)}>
      <Field label="Token" type="password" value={secret} onInput={setSecret} problem={problem} autofocus isRequired />
      <Button look="main" type="submit" isOff={isBusy && 'In progress…'}>
        {isBusy ? 'Signing in…' : 'Sign in'}
      </Button>
    </form>
  );
}
