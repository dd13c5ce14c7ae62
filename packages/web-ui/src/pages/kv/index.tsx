import { address } from '../../shell/router';
import { CreateView } from './create-view';
import { FolderView } from './folder-view';
import { nameProblem } from './key-name';
import { KeyView } from './key-view';
import { kvPlaceOf, type KvPlace } from './kv-place';
import styles from './kv.module.css';
import { Tree } from './tree';
import { UnreachableName } from './unreachable-name';

/** `/ui/<dc>/kv/…` */
export function Page() {
  const place = kvPlaceOf(address.value.path);
  return (
    <div class={styles.frame}>
      <Tree place={place} />
      <View key={`${place.kind} ${place.name}`} place={place} />
    </div>
  );
}

function View({ place: { kind, name } }: { readonly place: KvPlace }) {
  if (nameProblem(name)) return <UnreachableName name={name} />;
  if (kind === 'key') return <KeyView name={name} />;
  return kind === 'create' ? <CreateView folder={name} /> : <FolderView name={name} />;
}
