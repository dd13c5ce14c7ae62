import type { ComponentChildren } from 'preact';
import { useEffect } from 'preact/hooks';
import { datacenter } from '../../shell/router';
import { folderHref, foldersAbove, lastName } from './kv-place';
import styles from './kv.module.css';

interface SheetHeadProps {
  /** A key or a folder; '' is the top. */
  readonly name: string;
  readonly children?: ComponentChildren;
}

/** `shop / payments / limits.yaml`, and what can be done with it. */
export function SheetHead({ name, children }: SheetHeadProps) {
  const title = name === '' ? 'Key/value' : lastName(name).replace(/\/$/, '') || '/';
  useEffect(() => void (document.title = `${name || title} · ${datacenter.value}`), [name, title, datacenter.value]);
  return (
    <header class={styles.head}>
      <h1 title={name}>
        {name !== '' && (
          <span>
            {['', ...foldersAbove(name)].map((folder) => (
              <span key={folder}>
                <a href={folderHref(folder)}>{folder === '' ? 'kv' : lastName(folder).slice(0, -1)}</a> /
              </span>
            ))}
          </span>
        )}
        <b class="cut">{title}</b>
      </h1>
      {children}
    </header>
  );
}
