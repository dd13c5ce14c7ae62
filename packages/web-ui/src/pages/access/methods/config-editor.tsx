import { useRef, useState } from 'preact/hooks';
import { Button } from '../../../parts/button';
import { Editor } from '../../../parts/editor/editor';
import { Section } from '../../../parts/section';
import styles from '../access.module.css';
import type { Draft } from '../draft';
import { hasSecret, hidden, revealed } from './hidden-config';
import type { AuthMethod, Config } from './method';

const textOf = (config: Config): string => JSON.stringify(config, undefined, 2);

/** The configuration as JSON. Its secrets are hidden until somebody asks for them. */
export function ConfigEditor({ draft }: { readonly draft: Draft<AuthMethod> }) {
  const { value, base, isChanged, change } = draft;
  const [isShown, setShown] = useState(false);
  const [problem, setProblem] = useState('');
  const typed = useRef<string | undefined>(undefined);
  const shownOf = (config: Config | null): string => textOf(isShown ? (config ?? {}) : hidden(config));
  // What is typed stays as it is, also while it is not valid.
  if (!isChanged && problem === '') typed.current = undefined;
  const onInput = (text: string): void => {
    typed.current = text;
    try {
      change({ Config: revealed(JSON.parse(text) as Config, base.Config) });
      setProblem('');
    } catch (error) {
      setProblem(`The configuration is not saved until it is valid JSON: ${(error as Error).message}`);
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
          value={typed.current ?? shownOf(value.Config)}
          onInput={onInput}
        />
      </div>
      {problem && (
        <p class={styles.problem} role="status">
          {problem}
        </p>
      )}
    </Section>
  );
}
