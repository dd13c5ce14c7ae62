import { useState } from 'preact/hooks';
import { signOut } from '../../api/sign-out';
import { token } from '../../api/token';
import { useLacksFirstToken } from '../../live/first-token';
import { Button } from '../../parts/button';
import { Mark } from '../../shell/datacenter-menu';
import { address, datacenter, go, href } from '../../shell/router';
import { Callback } from './callback';
import { FirstToken } from './first-token';
import { MethodForm } from './method-form';
import styles from './sign-in.module.css';
import { TokenForm } from './token-form';

export const Page = () => (address.value.path[0] === 'callback' ? <Callback /> : <SignIn />);

function SignIn() {
  const [firstToken, setFirstToken] = useState<string>();
  const [hasToken, setHasToken] = useState(false);
  const isFirst = useLacksFirstToken() && !hasToken;
  return (
    <div class={styles.page}>
      <Mark />
      <h1>Sign in to {datacenter.value}</h1>
      {isFirst || firstToken ? <FirstToken secret={firstToken} onCreated={setFirstToken} /> : <Forms />}
      {isFirst && (
        <Button look="quiet" onClick={() => setHasToken(true)}>
          I have a token
        </Button>
      )}
    </div>
  );
}

function Forms() {
  const [isRemembered, setRemembered] = useState(false);
  const goOn = (): void => {
    if (token.peek()) void signOut();
    go(href('overview'), 'replace');
  };
  return (
    <>
      <TokenForm isRemembered={isRemembered} />
      <label class={styles.remember}>
        <input type="checkbox" checked={isRemembered} onChange={() => setRemembered(!isRemembered)} />
        Remember me in this browser
      </label>
      <hr />
      <MethodForm isRemembered={isRemembered} />
      <Button look="quiet" onClick={goOn}>
        {token.value ? 'Sign out and continue anonymously' : 'Continue anonymously'}
      </Button>
    </>
  );
}
