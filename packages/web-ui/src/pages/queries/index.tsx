import { address } from '../../shell/router';
import { QueryList } from './query-list';
import { QueryPage } from './query-page';

/** `/ui/<dc>/queries` and `…/queries/<id>?name=<what a template is asked for>` */
export function Page() {
  const [id] = address.value.path;
  return id ? <QueryPage key={id} id={id} /> : <QueryList />;
}
