import { useMemo } from 'preact/hooks';
import { useAllServices } from '../../live/all-services';
import { useAnswer } from '../../live/answers';
import { missing } from '../../live/permissions';
import { isListed } from '../../live/row-state';
import { Button } from '../../parts/button';
import { FilterBar, FilterField } from '../../parts/filter-bar';
import { PageHead } from '../../parts/page-head';
import { Answered, Filtered, NoMatch } from '../../parts/state-view';
import { address, go, tenant, withQuery } from '../../shell/router';
import { hasWords, wordsOf } from '../../shell/search-names';
import { askToRestore, LastDeletion } from './deletion';
import { askToCreate } from './editing';
import type { UsedNamespace } from './namespace';
import { NamespaceList } from './namespace-list';

const setFilter = (filter: string): void => go(withQuery({ filter }), 'replace');

/** `/ui/<dc>/namespaces`: the namespaces of the partition, with their health and what they use of their quotas. */
export function Page() {
  const answer = useAnswer('GET /v1/namespaces', {}).value;
  const usages = useAnswer('GET /v1/namespace-usage', {}).value.data;
  const { rows, isReady, problem } = useAllServices();
  const namespaces = useMemo(() => {
    const byName = new Map(usages?.map(({ Name, Usage }) => [Name, Usage]));
    const services = Map.groupBy(rows.filter(isListed), ({ Namespace }) => Namespace);
    return (answer.data ?? []).map((one): UsedNamespace => ({
      ...one,
      Usage: byName.get(one.Name),
      Services: isReady && !problem ? (services.get(one.Name) ?? []) : undefined,
    }));
  }, [answer.data, usages, rows, isReady, problem]);
  return (
    <>
      <PageHead
        title="Namespaces"
        note={`In the partition ${tenant.value.partition}. Each has its own keys, services and tokens.`}
      >
        <Button icon="plus" writes onClick={askToCreate}>
          New namespace
        </Button>
        <Button icon="restore" writes isOff={missing('operator', 'write')} onClick={() => askToRestore()}>
          Undo a deletion
        </Button>
      </PageHead>
      <LastDeletion namespaces={namespaces} />
      <Answered answer={answer}>{() => <Namespaces namespaces={namespaces} />}</Answered>
      {answer.isFiltered && <Filtered />}
    </>
  );
}

function Namespaces({ namespaces }: { readonly namespaces: readonly UsedNamespace[] }) {
  const text = address.value.query.get('filter') ?? '';
  const shown = namespaces.filter(({ Name, Description = '' }) => hasWords(`${Name} ${Description}`, wordsOf(text)));
  return (
    <>
      <FilterBar>
        <FilterField label="Filter namespaces" placeholder="Name or description" value={text} onInput={setFilter} />
      </FilterBar>
      {shown.length === 0 && text !== '' ? (
        <NoMatch what="namespace" hidden={namespaces.length} onClear={() => setFilter('')} />
      ) : (
        <NamespaceList namespaces={shown} />
      )}
    </>
  );
}
