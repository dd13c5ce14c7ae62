import type { ComponentChildren, TargetedMouseEvent } from 'preact';
import { connection } from '../live/connection';
import styles from './button.module.css';
import { Icon, type IconName } from './icon';

export interface ButtonProps {
  readonly children?: ComponentChildren;
  readonly icon?: IconName;
  /** `main`: one a page. `bare`: only the icon, so that it needs a label. */
  readonly look?: 'plain' | 'main' | 'quiet' | 'bare' | 'danger';
  readonly label?: string;
  readonly onClick?: (event: TargetedMouseEvent<HTMLButtonElement>) => void;
  /** It changes something: off while the agent does not respond. */
  readonly writes?: boolean;
  /** Why it cannot be used: the permission that is missing. It stays visible. */
  readonly isOff?: string | false;
  readonly type?: 'button' | 'submit';
  readonly value?: string;
  readonly autofocus?: boolean;
  /** Opens the element with this id, which has the attribute `popover`. */
  readonly opens?: string;
}

export function Button(props: ButtonProps) {
  const {
    children,
    icon,
    look = 'plain',
    label,
    onClick,
    writes,
    isOff,
    type = 'button',
    value,
    autofocus,
    opens,
  } = props;
  const reason = isOff || (writes && connection.value === 'lost' ? 'The cluster is not responding.' : undefined);
  const click = (event: TargetedMouseEvent<HTMLButtonElement>): void => {
    // The second click of a double click would act again, or confirm the next question unread.
    if (event.detail > 1 && (writes || type === 'submit')) event.preventDefault();
    else onClick?.(event);
  };
  return (
    <button
      type={type}
      class={`${styles.button} ${look === 'plain' ? '' : styles[look]}`}
      aria-label={label}
      title={reason ?? label}
      disabled={reason !== undefined}
      value={value}
      autofocus={autofocus}
      onClick={click}
      popovertarget={opens}
    >
      {icon && <Icon name={icon} />}
      {children}
    </button>
  );
}

/** Looks like a button and leads to another page. */
export const ButtonLink = ({
  to,
  icon,
  children,
}: {
  readonly to: string;
  readonly icon?: IconName;
  readonly children: ComponentChildren;
}) => (
  <a class={styles.button} href={to}>
    {icon && <Icon name={icon} />}
    {children}
  </a>
);
