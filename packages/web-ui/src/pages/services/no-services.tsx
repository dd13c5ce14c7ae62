import { seesAll } from '../../live/permissions';
import { NothingSeen } from '../../parts/nothing-seen';
import { PageHead } from '../../parts/page-head';
import { Empty, Loading } from '../../parts/state-view';
import { ImportedNote } from '../peers/imported-note';
import { FirstSteps } from './first-steps';

/** The first run. The page becomes the list by itself. */
export function NoServices() {
  const isFirstRun = seesAll();
  if (isFirstRun === undefined) return <Loading />;
  return (
    <>
      <PageHead title="Services" />
      <ImportedNote />
      {isFirstRun ? (
        <>
          <Empty title="No services yet">
            <p>This page lists services with their health and its history. To register the first one:</p>
          </Empty>
          <FirstSteps />
        </>
      ) : (
        <NothingSeen />
      )}
    </>
  );
}
