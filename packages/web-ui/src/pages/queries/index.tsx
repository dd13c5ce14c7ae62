import { addressOf, call } from '../../api/request';
import { useAnswer } from '../../live/answers';
import { missing } from '../../live/permissions';
import { Command } from '../../parts/command';
import { copyText } from '../../parts/copy';
import { Health } from '../../parts/health';
import { Cell, List } from '../../parts/list';
import { Menu, MenuAction } from '../../parts/menu';
import { Name } from '../../parts/name';
import { counted } from '../../parts/number';
import { PageHead } from '../../parts/page-head';
import { Answered, Empty, Filtered } from '../../parts/state-view';
import { Tag, Tags } from '../../parts/tag';
import { settings } from '../../settings';
import { ask } from '../../shell/question';
import { failoverText, isTemplate, nameOf, type Query } from './query';

const COLUMNS = 'minmax(160px, 1fr) minmax(140px, 1fr) minmax(140px, 1.2fr) minmax(180px, 1.2fr) 32px';
const HEADINGS = ['Query', 'Service', 'Fails over to', 'Current result', ''];
const SORT_VALUES = { Query: nameOf, Service: ({ Service }: Query) => Service?.Service };
/** A query can reach other datacenters, whose changes this agent's event stream does not report. */
const EVERY_MS = 10_000;
const EXAMPLE = '{"Name": "db", "Service": {"Service": "db", "Failover": {"NearestN": 2}}}';

/** `/ui/<dc>/queries`: the prepared queries, each with what it finds now. */
export function Page() {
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
  const { Service = '', Namespace = 'default', Tags: tags } = query.Service ?? {};
  const failover = failoverText(query);
  return (
    <>
      <Cell at="lead">
        <Name text={nameOf(query)} />
        {isTemplate(query) && <Tag>template</Tag>}
      </Cell>
      <Cell at="wide">
        <span class="cut">{Namespace === 'default' ? Service : `${Namespace}/${Service}`}</span>
        <Tags names={tags ?? null} />
      </Cell>
      <Cell at="wide">
        <span class={failover ? 'cut' : 'faint'} title={failover}>
          {failover || 'no failover'}
        </span>
      </Cell>
      <Cell at="detail">
        {isTemplate(query) ? <span class="faint">depends on the name</span> : <Result id={query.ID!} />}
      </Cell>
      <Cell at="value" align="end">
        <Menu icon="more" look="bare" label={`Actions for ${nameOf(query)}`}>
          <MenuAction onClick={() => void copyText(JSON.stringify(query, null, 2))}>Copy the definition</MenuAction>
          <MenuAction isOff={missing('query', 'write', query.Name)} onClick={() => askToDelete(query)}>
            Delete
          </MenuAction>
        </Menu>
      </Cell>
    </>
  );
}

function Result({ id }: { readonly id: string }) {
  const { data, problem } = useAnswer('GET /v1/query/{name}/execute', { name: id }, { everyMs: EVERY_MS }).value;
  if (problem) return <span class="cut">{problem.message}</span>;
  if (!data) return null;
  const { Nodes, Failovers, Datacenter, PeerName } = data;
  const place = PeerName ? `at the peer ${PeerName}` : `in ${Datacenter}`;
  const found = `${counted(Nodes.length, 'instance')} ${place}${Failovers > 0 ? ', after failover' : ''}`;
  return (
    <>
      <Health state={Nodes.length === 0 ? 'critical' : Failovers > 0 ? 'warning' : 'passing'} />
      <span class="cut">{Nodes.length === 0 ? 'no healthy instance' : found}</span>
    </>
  );
}

function askToDelete(query: Query): void {
  const given = { id: query.ID! };
  ask({
    title: `Delete the query ${nameOf(query)}?`,
    text: 'Its DNS name stops resolving, unless a template matches it.',
    commands: () => [addressOf('DELETE /v1/query/{id}', given)],
    verb: 'Delete',
    act: async () => {
      await call('DELETE /v1/query/{id}', given);
      return `The query ${nameOf(query)} was deleted`;
    },
  });
}
