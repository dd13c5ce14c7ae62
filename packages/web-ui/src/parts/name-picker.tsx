import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Field } from './field';
import { Icon } from './icon';
import styles from './name-picker.module.css';

interface NamePickerProps {
  readonly label: string;
  readonly chosen: readonly string[];
  readonly onChange: (chosen: readonly string[]) => void;
  /** Suggested while typing. */
  readonly names: readonly string[];
  /** Other names are allowed too. */
  readonly isOpen?: boolean;
  readonly placeholder?: string;
  readonly linkOf?: (name: string) => string | undefined;
}

/**
 * Several names: each can be removed, and the field adds one with Enter, when it is chosen from the list, or when it is left.
 * While it holds a text that is not added, the form around it is invalid.
 */
export function NamePicker({ label, chosen, onChange, names, isOpen = false, placeholder, linkOf }: NamePickerProps) {
  const [text, setText] = useState('');
  const [isFinished, setFinished] = useState(false);
  const whole = useRef<HTMLDivElement>(null);
  const pending =
    text.trim() &&
    `“${text.trim()}” is not added. ${isOpen ? 'Press Enter' : 'Choose a name from the list'}, or clear the field.`;
  useLayoutEffect(() => whole.current!.querySelector('input')!.setCustomValidity(pending), [pending]);
  const add = (name: string): void => {
    const isKnown = isOpen ? name !== '' : names.includes(name);
    setFinished(!isKnown);
    if (!isKnown) return;
    if (!chosen.includes(name)) onChange([...chosen, name]);
    setText('');
  };
  const typed = (event: Event): void => {
    const { inputType } = event as InputEvent;
    setFinished(false);
    if (inputType === 'insertReplacementText') add((event.target as HTMLInputElement).value.trim());
  };
  const pressed = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter') return;
    event.preventDefault();
    add(text.trim());
  };
  const isUnknown = !isOpen && text.trim() !== '' && !names.some((name) => name.includes(text.trim()));
  return (
    <div ref={whole} onInput={typed} onKeyDown={pressed} onFocusOut={() => add(text.trim())}>
      <Field
        label={label}
        value={text}
        onInput={setText}
        placeholder={placeholder}
        suggestions={names.filter((name) => !chosen.includes(name))}
        problem={isUnknown ? 'Nothing has this name.' : isFinished ? pending : undefined}
      />
      {chosen.length > 0 && (
        <ul class={styles.chosen} aria-label={label}>
          {chosen.map((name) => (
            <li key={name}>
              <Name name={name} to={linkOf?.(name)} />
              <button
                type="button"
                aria-label={`Remove ${name}`}
                onClick={() => onChange(chosen.filter((one) => one !== name))}
              >
                <Icon name="close" />
              </button>
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}

const Name = ({ name, to }: { readonly name: string; readonly to: string | undefined }) =>
  to === undefined ? (
    <span class="cut" title={name}>
      {name}
    </span>
  ) : (
    <a class="cut" title={name} href={to}>
      {name}
    </a>
  );
