import { missing } from '../../../live/permissions';
import { Command } from '../../../parts/command';
import { Denied } from '../../../parts/denied';
import { PageHead } from '../../../parts/page-head';
import { Empty } from '../../../parts/state-view';
import { href } from '../../../shell/router';

/** Not permitted, which does not tell whether there is such a node, or not there. */
export function Unknown({ name }: { readonly name: string }) {
  const message = `Permission denied: lacks permission 'node:read' on ${JSON.stringify(name)}`;
  const request = `GET /v1/internal/ui/node/${name}`;
  return (
    <>
      <PageHead title={name} trail={[['Nodes', href('nodes')]]} />
      {missing('node', 'read', name) ? (
        <Denied problem={{ kind: 'denied', message, request, status: 403 }} />
      ) : (
        <Empty title="There is no such node">
          <p>The page updates automatically when it joins. To see what has happened to it:</p>
          <Command text={`tribune events -subject='node/${name}'`} />
        </Empty>
      )}
    </>
  );
}
