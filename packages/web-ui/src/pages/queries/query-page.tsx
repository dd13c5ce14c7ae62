import { useAnswer } from '../../live/answers';
import { Copy } from '../../parts/copy';
import { Facts } from '../../parts/facts';
import { Field } from '../../parts/field';
import { PageHead } from '../../parts/page-head';
import { Section } from '../../parts/section';
import { Answered, Filtered } from '../../parts/state-view';
import { Tags } from '../../parts/tag';
import { usePaused } from '../../parts/use-paused';
import { settings } from '../../settings';
import { address, go, href, withQuery } from '../../shell/router';
import styles from './queries.module.css';
import { failoverText, isTemplate, nameOf, type Query } from './query';
import { queryHref } from './query-href';
import { QueryMenu } from './query-menu';
import { Instances, Outcome, useExecution } from './result';
import { ServiceName } from './service-name';

/** A query with the instances that it returns. */
export const QueryPage = ({ id }: { readonly id: string }) => (
  <Answered answer={useAnswer('GET /v1/query/{id}', { id }).value}>{([query]) => <View query={query!} />}</Answered>
);

function View({ query }: { readonly query: Query }) {
  const typed = address.value.query.get('name') ?? '';
  const paused = usePaused(typed.trim());
  const name = isTemplate(query) ? paused : query.ID!;
  // The longest prefix wins, so another query can answer for the name.
  const filled = useAnswer('GET /v1/query/{name}/explain', isTemplate(query) && name ? { name } : undefined).value.data
    ?.Query;
  const dnsName = isTemplate(query) ? name : nameOf(query);
  return (
    <>
      <PageHead title={nameOf(query)} trail={[['Prepared queries', href('queries')]]}>
        {dnsName && <Copy text={`${dnsName}.query.${settings.domain}`} />}
        <QueryMenu query={query} onDeleted={() => go(href('queries'))} />
      </PageHead>
      <div class={styles.definition}>
        {isTemplate(query) && (
          <Field
            label="Name to look up"
            placeholder={`${query.Name}…`}
            value={typed}
            onInput={(text) => go(withQuery({ name: text }), 'replace')}
          />
        )}
        {filled && filled.ID !== query.ID && (
          <p>
            Another query answers for this name: <a href={queryHref(filled, name)}>{nameOf(filled)}</a>
          </p>
        )}
        <Definition query={filled ?? query} />
      </div>
      {name && <Result name={name} />}
    </>
  );
}

function Definition({ query }: { readonly query: Query }) {
  const { Tags: tags, OnlyPassing, Near } = query.Service ?? {};
  return (
    <Facts
      facts={[
        ['Service', <ServiceName query={query} />],
        ['Tags', tags?.length ? <Tags names={tags} shown={40} /> : ''],
        ['Health', OnlyPassing ? 'passing' : 'passing or warning'],
        ['Nearest to', Near],
        ['Fails over to', failoverText(query)],
        ['Pattern of names', query.Template?.Regexp],
      ]}
    />
  );
}

function Result({ name }: { readonly name: string }) {
  const answer = useExecution(name);
  const { data, problem, isFiltered } = answer;
  return (
    <Section title="Current result">
      <p class={styles.outcome}>
        {problem?.kind === 'missing' ? 'No query answers for this name.' : <Outcome answer={answer} />}
      </p>
      {data && !problem && data.Nodes.length > 0 && <Instances execution={data} />}
      {isFiltered && <Filtered />}
    </Section>
  );
}
