import { useRef, useState } from 'preact/hooks';
import { Button } from '../../../parts/button';
import { Editor } from '../../../parts/editor/editor';
import { Section } from '../../../parts/section';
import styles from '../access.module.css';
import type { Draft } from '../draft';
import { hasSecret, hidden, revealed } from './hidden-config';
import type { AuthMethod, Config } from './method';

const textOf = (config: Config): string => JSON.stringify(config, undefined, 2);

function objectIn(text: string): Config {
  const parsed: unknown = JSON.parse(text);
  if (typeof parsed !== 'object' || parsed === null || Array.isArray(parsed)) throw new Error('it must be an object');
  return parsed as Config;
}

/** The configuration as JSON. Its secrets are hidden until somebody asks for them. */
export function ConfigEditor({ draft }: { readonly draft: Draft<AuthMethod> }) {
  const { value, base, isChanged, change } = draft;
  const [isShown, setShown] = useState(false);
  const typed = useRef<string | undefined>(undefined);
  const shownOf = (config: Config | null): string => textOf(isShown ? (config ?? {}) : hidden(config));
  // What is typed keeps its layout.
  if (!isChanged) typed.current = undefined;
  const onInput = (text: string): void => {
    typed.current = text;
    try {
      change({ Config: revealed(objectIn(text), base.Config), invalid: undefined });
    } catch (error) {
      change({ invalid: { text, problem: `The configuration is not valid JSON: ${(error as Error).message}` } });
    }
  };
  const show = (): void => {
    typed.current = undefined;
    setShown(!isShown);
  };
  return (
    <Section
      title="Configuration"
      aside={hasSecret(value.Config) && <Button onClick={show}>{isShown ? 'Hide secrets' : 'Show secrets'}</Button>}
    >
      <div class={styles.code}>
        <Editor
          label="Configuration"
          language="json"
          value={value.invalid?.text ?? typed.current ?? shownOf(value.Config)}
          onInput={onInput}
        />
      </div>
      {value.invalid && (
        <p class={styles.problem} role="status">
          {value.invalid.problem}
        </p>
      )}
    </Section>
  );
}
