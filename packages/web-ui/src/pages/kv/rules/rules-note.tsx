import styles from './rules.module.css';
import { useKeyRules } from './use-rules';

/** Tells whoever is about to write what will be refused. Nothing where no rule holds. */
export function RulesNote({ name }: { readonly name: string }) {
  const { NeedsApproval, Rules } = useKeyRules(name);
  if (Rules.length === 0) return null;
  return (
    <div class={styles.note}>
      {NeedsApproval && <p>A second token has to approve changes.</p>}
      {Rules.filter(({ Schema }) => Schema !== null).map(({ Name, Schema }) => (
        <details key={Name}>
          <summary>Values must match the schema of the rule {Name}.</summary>
          <pre>{JSON.stringify(Schema, null, 2)}</pre>
        </details>
      ))}
    </div>
  );
}
