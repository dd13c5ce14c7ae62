import type { ComponentChildren } from 'preact';
import styles from './on-phone.module.css';

/** What a row has in a column of its own on wide screens. */
export const OnPhone = ({ children }: { readonly children: ComponentChildren }) => (
  <span class={styles.onPhone}>{children}</span>
);
