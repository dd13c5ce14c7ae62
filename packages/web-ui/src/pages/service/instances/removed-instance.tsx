import { call } from '../../../api/request';
import { refresh, useAnswer } from '../../../live/answers';
import { Button } from '../../../parts/button';
import { whyOff } from '../../../parts/overrides';
import { Empty } from '../../../parts/state-view';
import { href } from '../../../shell/router';
import { say } from '../../../shell/toast';
import { problemOf } from '../../../api/problem';
import { nameOnNode } from '../instance';

interface RemovedProps {
  readonly service: string;
  readonly node: string;
  readonly id: string;
}

/** An address of an instance that is not there: perhaps somebody has removed it, which can be taken back. */
export function RemovedInstance({ service, node, id }: RemovedProps) {
  const overrides = useAnswer('GET /v1/catalog/overrides/{node}', { node });
  const removal = overrides.value.data?.find(({ ServiceID, Removed }) => Removed && ServiceID === id);
  const undo = async (): Promise<void> => {
    try {
      await call('DELETE /v1/catalog/instance/{node}/{service}', { node, service: id, cas: removal?.ModifyIndex });
      say(`${nameOnNode(id, node)} comes back when its agent registers it, within a minute or so`);
      refresh();
    } catch (error) {
      say(problemOf(error).message);
    }
  };
  return (
    <Empty title={removal ? 'This instance was removed' : 'There is no such instance'}>
      <p>
        It is not registered on {node}. See the <a href={href('services', service, 'instances')}>other instances</a>.
      </p>
      {removal && (
        <Button onClick={() => void undo()} isOff={whyOff('service', [service])}>
          Undo the removal
        </Button>
      )}
    </Empty>
  );
}
