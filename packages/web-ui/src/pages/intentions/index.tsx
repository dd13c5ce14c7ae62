import { useMemo } from 'preact/hooks';
import { useAnswer } from '../../live/answers';
import { Button } from '../../parts/button';
import { Command } from '../../parts/command';
import { FilterBar, FilterField } from '../../parts/filter-bar';
import { PageHead } from '../../parts/page-head';
import { Answered, Empty, Filtered, NoMatch } from '../../parts/state-view';
import { address, go, tenant, withQuery } from '../../shell/router';
import { askToEdit } from '../service/intentions/edit-rule';
import { ruleSeenFrom, type Rule } from '../service/intentions/rule';
import { RuleList } from '../service/intentions/rule-list';
import { hasWords, wordsOf } from '../../shell/search-names';
import { MayItCall } from './question';
import styles from './question.module.css';

const setFilter = (filter: string): void => go(withQuery({ filter }), 'replace');

const isAbout = ({ SourceName, DestinationName, Description = '' }: Rule, text: string): boolean =>
  hasWords(`${SourceName} ${DestinationName} ${Description}`, wordsOf(text));

/** `/ui/<dc>/intentions`: which services may call each other, in the order in which the rules decide. */
export function Page() {
  const listed = useAnswer('GET /v1/connect/intentions', {}).value;
  const answer = useMemo(
    () => ({ ...listed, data: listed.data?.map((rule) => ruleSeenFrom(tenant.value, rule)) }),
    [listed],
  );
  const text = address.value.query.get('filter') ?? '';
  return (
    <>
      <PageHead title="Intentions" note="The most specific intention wins.">
        <Button icon="plus" writes onClick={() => askToEdit({})}>
          New intention
        </Button>
      </PageHead>
      <Answered answer={answer}>
        {(rules) => (
          <div class={styles.page}>
            {rules.length === 0 ? <NoRules /> : <Rules rules={rules} text={text} />}
            {answer.isFiltered && <Filtered />}
            <MayItCall rules={rules} />
          </div>
        )}
      </Answered>
    </>
  );
}

const NoRules = () => (
  <Empty title="No intentions yet">
    <p>Intentions say which services may call each other. Without one, the default policy decides. To allow a call:</p>
    <Command text="tribune intention create -allow web db" />
  </Empty>
);

function Rules({ rules, text }: { readonly rules: readonly Rule[]; readonly text: string }) {
  const shown = rules.filter((rule) => isAbout(rule, text));
  return (
    <div>
      <FilterBar>
        <FilterField label="Filter intentions" placeholder="Name or description" value={text} onInput={setFilter} />
      </FilterBar>
      {shown.length === 0 ? (
        <NoMatch what="rule" hidden={rules.length} onClear={() => setFilter('')} />
      ) : (
        <RuleList label="Intentions" rules={shown} others="DestinationName" />
      )}
    </div>
  );
}
