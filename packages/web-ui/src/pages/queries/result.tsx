import type { AnswerTo } from '../../api/request';
import { useAnswer, type Answer } from '../../live/answers';
import { compareNames } from '../../live/name-order';
import { Health } from '../../parts/health';
import { Cell, List } from '../../parts/list';
import { Name } from '../../parts/name';
import { counted } from '../../parts/number';
import { Tags } from '../../parts/tag';
import { hrefIn } from '../../shell/router';
import { DEFAULT_NAME } from '../../shell/tenant';
import { addressOf, instanceKey, instanceName, stateOf, type Instance } from '../service/instance';
import { OnNode } from '../service/instances/instance-cell';

type Execution = AnswerTo<'GET /v1/query/{name}/execute'>;

/** A query can reach other datacenters, whose changes this agent's event stream does not report. */
const EVERY_MS = 10_000;

/** @param name or ID of the query; '' asks nothing */
export const useExecution = (name: string): Answer<Execution> =>
  useAnswer('GET /v1/query/{name}/execute', name === '' ? undefined : { name }, { everyMs: EVERY_MS }).value;

/** How many instances a query returns, and from where. */
export function Outcome({ answer: { data, problem, isFiltered } }: { readonly answer: Answer<Execution> }) {
  if (problem) return <span class="cut">{problem.message}</span>;
  if (!data) return null;
  const { Nodes, Failovers, Datacenter, PeerName } = data;
  if (Nodes.length === 0 && isFiltered) return <span class="cut">no instance that your token may see</span>;
  const place = PeerName ? `at the peer ${PeerName}` : `in ${Datacenter}`;
  const found = `${counted(Nodes.length, 'instance')} ${place}${Failovers > 0 ? ', after failover' : ''}`;
  return (
    <>
      <Health state={Nodes.length === 0 ? 'critical' : Failovers > 0 ? 'warning' : 'passing'} />
      <span class="cut">{Nodes.length === 0 ? 'no healthy instance' : found}</span>
    </>
  );
}

/** By name, because most queries shuffle their instances for each request. */
export const Instances = ({ execution }: { readonly execution: Execution }) => (
  <List
    label="Instances"
    columns="minmax(200px, 1fr) minmax(120px, 200px) minmax(0, 1fr)"
    headings={['Instance', 'Address', 'Tags']}
    items={execution.Nodes.toSorted((a, b) => compareNames(instanceName(a), instanceName(b)))}
    keyOf={instanceKey}
  >
    {(instance) => <Cells instance={instance} execution={execution} />}
  </List>
);

function Cells({ instance, execution }: { readonly instance: Instance; readonly execution: Execution }) {
  const { Node, Service } = instance;
  const { Datacenter, PeerName, Partition = DEFAULT_NAME, Namespace = DEFAULT_NAME } = execution;
  const page = ['services', Service.Service, 'instances', Node.Node, Service.ID];
  return (
    <>
      <Cell
        at="lead"
        to={PeerName ? undefined : hrefIn({ partition: Partition, namespace: Namespace }, Datacenter, ...page)}
      >
        <Health state={stateOf(instance)} />
        <Name text={Service.ID} />
        <OnNode node={Node.Node} />
      </Cell>
      <Cell at="detail">
        <code class="cut">{addressOf(instance)}</code>
      </Cell>
      <Cell at="wide">
        <Tags names={Service.Tags} />
      </Cell>
    </>
  );
}
