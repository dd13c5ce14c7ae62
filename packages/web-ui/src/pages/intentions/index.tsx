import { useMemo } from 'preact/hooks';
import { allNamespaces } from '../../live/all-services';
import { useAnswer } from '../../live/answers';
import { Button } from '../../parts/button';
import { Command } from '../../parts/command';
import { FilterBar, FilterField } from '../../parts/filter-bar';
import { PageHead } from '../../parts/page-head';
import { Answered, Empty, Filtered, NoMatch } from '../../parts/state-view';
import { settings } from '../../settings';
import { address, go, tenant, withQuery } from '../../shell/router';
import { askToEdit } from '../service/intentions/edit-rule';
import { actionText } from '../service/intentions/permission';
import { isOfHere, ruleSeenFrom, type Rule } from '../service/intentions/rule';
import { RuleList } from '../service/intentions/rule-list';
import { hasWords, wordsOf } from '../../shell/search-names';
import { MayItCall } from './question';
import styles from './question.module.css';

const setFilter = (filter: string): void => go(withQuery({ filter }), 'replace');

const isAbout = (rule: Rule, text: string): boolean =>
  hasWords([rule.SourceName, rule.DestinationName, actionText(rule), rule.Description].join(' '), wordsOf(text));

/** `/ui/<dc>/intentions`: which services may call each other, in the order in which the rules decide. */
export function Page() {
  // A rule is stored in the namespace of its destination, and also concerns that of its source.
  const listed = useAnswer('GET /v1/connect/intentions', allNamespaces()).value;
  const answer = useMemo(() => {
    const rules = listed.data?.map((rule) => ruleSeenFrom(tenant.value, rule));
    return { ...listed, data: settings.tenants ? rules?.filter(isOfHere) : rules };
  }, [listed]);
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
            {rules.length > 0 ? <Rules rules={rules} text={text} /> : !answer.isFiltered && <NoRules />}
            {answer.isFiltered && <Filtered />}
            <MayItCall />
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
        <FilterField
          label="Filter intentions"
          placeholder="Name, path or description"
          value={text}
          onInput={setFilter}
        />
      </FilterBar>
      {shown.length === 0 ? (
        <NoMatch what="rule" hidden={rules.length} onClear={() => setFilter('')} />
      ) : (
        <RuleList label="Intentions" rules={shown} others="DestinationName" />
      )}
    </div>
  );
}
