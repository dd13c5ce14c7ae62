import { useAnswer } from '../../live/answers';
import { Loading, ProblemView } from '../../parts/state-view';
import { address } from '../../shell/router';
import { storedOf } from './entry';
import { History } from '../../parts/history/history';
import { KeySheet } from './key-sheet';
import styles from './kv.module.css';
import { SheetHead } from './sheet-head';

/** `/ui/<dc>/kv/<key>/edit?view=compare&revision=<of an old version>[&until=<of another>]`, or `&change=<revision>` for what it did */
export function KeyView({ name }: { readonly name: string }) {
  const { data, problem } = useAnswer('GET /v1/kv/{key}', { key: name, stored: true }).value;
  const useHistory = (before?: number) => useAnswer('GET /v1/kv/{key}', { key: name, history: true, before }).value;
  const history = useHistory();
  if (!data && problem && problem.kind !== 'missing')
    return (
      <div>
        <SheetHead name={name} />
        <div class={styles.padded}>
          <ProblemView problem={problem} />
        </div>
      </div>
    );
  if (!data && !problem) return <Loading />;
  const numberOf = (name: string): number | undefined => Number(address.value.query.get(name)) || undefined;
  const shown = { revision: numberOf('revision'), until: numberOf('until'), change: numberOf('change') };
  const entry = data?.[0];
  return (
    <div class={styles.key}>
      <KeySheet name={name} entry={entry} live={storedOf(entry)} history={history} shown={shown} />
      <History useOlder={useHistory} answer={history} chosen={shown.revision ?? shown.change} pair={shown} />
    </div>
  );
}
