import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { connection } from '../live/connection';
import { Button } from './button';
import { reloadIfAnswered } from './missing-file';
import { Empty, Loading } from './state-view';

type Result<Module> = { readonly module: Module } | 'failed' | undefined;

/** A module that is loaded when it is needed first, and tried again when the agent is back. */
export function useLoaded<Module extends object>(load: () => Promise<Module>, name = ''): Result<Module> {
  const [result, setResult] = useState<{ readonly name: string; readonly value: Result<Module> }>();
  const isLost = connection.value === 'lost';
  const isLoaded = result?.name === name && typeof result.value === 'object';
  useEffect(() => {
    if (isLoaded) return undefined;
    let isWanted = true;
    load()
      .then((module) => isWanted && setResult({ name, value: { module } }))
      .catch(async () => {
        if (!(await reloadIfAnswered()) && isWanted) setResult({ name, value: 'failed' });
      });
    return () => void (isWanted = false);
  }, [name, isLost]);
  return result?.name === name ? result.value : undefined;
}

interface LoadedProps<Module> {
  readonly load: () => Promise<Module>;
  /** Of the module, if `load` can be for several. */
  readonly name?: string;
  readonly children: (module: Module) => ComponentChildren;
}

/** Shows something whose program is loaded when it is needed. */
export function Loaded<Module extends object>({ load, name, children }: LoadedProps<Module>) {
  const result = useLoaded(load, name);
  if (result === undefined) return <Loading />;
  return result === 'failed' ? <CannotBeLoaded /> : <>{children(result.module)}</>;
}

export const CannotBeLoaded = () => (
  <Empty title="This page could not be loaded">
    <p>The agent is not responding. Everything that was open before is still here.</p>
    <Button onClick={() => history.back()}>Go back</Button>
  </Empty>
);
