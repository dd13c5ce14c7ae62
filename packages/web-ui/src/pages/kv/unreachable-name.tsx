import { Empty } from '../../parts/state-view';
import { nameProblem } from './key-name';
import styles from './kv.module.css';
import { SheetHead } from './sheet-head';

/** Stands for a key or folder whose requests would reach another one. */
export const UnreachableName = ({ name }: { readonly name: string }) => (
  <section class={styles.sheet}>
    <SheetHead name={name} />
    <div class={styles.padded}>
      <Empty title="This name cannot be opened">
        <p>
          In an address, a name {nameProblem(name)}. Only a transaction (<code>PUT /v1/txn</code>) can read or change
          such a key. Export and Delete of a prefix above it include it.
        </p>
      </Empty>
    </div>
  </section>
);
