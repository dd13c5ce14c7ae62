import { useAnswer } from '../../live/answers';
import { Command } from '../../parts/command';
import { Cell, List } from '../../parts/list';
import { Name } from '../../parts/name';
import { PageHead } from '../../parts/page-head';
import { Answered, Empty, Filtered } from '../../parts/state-view';
import { Tag, Tags } from '../../parts/tag';
import { settings } from '../../settings';
import { failoverText, isTemplate, nameOf, type Query } from './query';
import { queryHref } from './query-href';
import { QueryMenu } from './query-menu';
import { Outcome, useExecution } from './result';
import { ServiceName } from './service-name';

const COLUMNS = 'minmax(160px, 1fr) minmax(140px, 1fr) minmax(140px, 1.2fr) minmax(180px, 1.2fr) 32px';
const HEADINGS = ['Query', 'Service', 'Fails over to', 'Current result', ''];
const SORT_VALUES = { Query: nameOf, Service: ({ Service }: Query) => Service?.Service };
const EXAMPLE = '{"Name": "db", "Service": {"Service": "db", "Failover": {"NearestN": 2}}}';

/** The prepared queries, each with what it finds now. */
export function QueryList() {
  const answer = useAnswer('GET /v1/query', {}).value;
  return (
    <>
      <PageHead title="Prepared queries" note={`Each answers at <name>.query.${settings.domain} and over HTTP.`} />
      <Answered answer={answer}>
        {(queries) =>
          queries.length === 0 ? (
            <Empty title="No prepared queries">
              <p>A prepared query finds healthy instances, and can fail over to other datacenters. To create one:</p>
              <Command text={`curl ${location.origin}/v1/query -d '${EXAMPLE}'`} />
            </Empty>
          ) : (
            <List
              label="Prepared queries"
              columns={COLUMNS}
              headings={HEADINGS}
              items={queries.toSorted((a, b) => (nameOf(a) < nameOf(b) ? -1 : 1))}
              keyOf={({ ID }) => ID!}
              sortValues={SORT_VALUES}
            >
              {(query) => <Cells query={query} />}
            </List>
          )
        }
      </Answered>
      {answer.isFiltered && <Filtered />}
    </>
  );
}

function Cells({ query }: { readonly query: Query }) {
  const failover = failoverText(query);
  return (
    <>
      <Cell at="lead" to={queryHref(query)}>
        <Name text={nameOf(query)} />
        {isTemplate(query) && <Tag>template</Tag>}
      </Cell>
      <Cell at="wide">
        <ServiceName query={query} />
        <Tags names={query.Service?.Tags} />
      </Cell>
      <Cell at="wide">
        <span class={failover ? 'cut' : 'faint'} title={failover}>
          {failover || 'no failover'}
        </span>
      </Cell>
      <Cell at="detail">
        {isTemplate(query) ? <span class="faint">open it to try a name</span> : <Result id={query.ID!} />}
      </Cell>
      <Cell at="value" align="end">
        <QueryMenu query={query} />
      </Cell>
    </>
  );
}

const Result = ({ id }: { readonly id: string }) => <Outcome answer={useExecution(id)} />;
