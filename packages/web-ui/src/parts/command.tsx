import { commandInTenant } from '../api/tenancy';
import { Button } from './button';
import styles from './command.module.css';
import { copyText } from './copy';

/** A command for a terminal, ready to be copied. */
export function Command({ text: given }: { readonly text: string }) {
  const text = commandInTenant(given);
  return (
    <div class={styles.command}>
      <pre tabIndex={0}>{text}</pre>
      <Button icon="copy" onClick={() => void copyText(text)}>
        Copy
      </Button>
    </div>
  );
}
