import { Component, type ComponentChildren, type ComponentType } from 'preact';
import { useRef } from 'preact/hooks';
import { scope } from '../api/scope';
import { isRefused } from '../live/connection';
import { Empty, Loading } from '../parts/state-view';
import { CannotBeLoaded, useLoaded } from '../parts/use-loaded';
import { pageLoader, type PageModule } from './places';
import { address } from './router';

interface Shown {
  readonly place: string;
  readonly page: ComponentType;
}

/** Loads the page of the address. The page before stays until it is there. */
export function PageView() {
  const { place } = address.value;
  const load = pageLoader(place);
  const result = useLoaded<PageModule>(load ?? (async () => ({ Page: NotFound })), place);
  const shown = useRef<Shown | undefined>(undefined);
  if (typeof result === 'object') shown.current = { place, page: result.module.Page };
  if (result === 'failed') return <CannotBeLoaded />;
  if (!shown.current) return <Loading />;
  const { page: Page } = shown.current;
  // The sign-in page outlives the token that it replaces: it shows the bootstrap token after it has begun to use it.
  const isSignIn = shown.current.place === 'sign-in';
  if (isRefused.value && !isSignIn) return null;
  return (
    <Guard key={isSignIn || `${scope.value} ${shown.current.place}`}>
      <Page />
    </Guard>
  );
}

const NotFound = () => (
  <Empty title="Page not found">
    <p>The address may belong to another version, or to a feature that this agent does not have.</p>
  </Empty>
);

/** A fault in one page leaves the others usable. */
class Guard extends Component<{ readonly children: ComponentChildren }, { readonly error?: Error }> {
  static override getDerivedStateFromError(error: Error) {
    return { error };
  }

  override render() {
    const { error } = this.state;
    if (!error) return this.props.children;
    return (
      <Empty title="Something went wrong on this page">
        <p>{error.message}</p>
        <p>
          <a href={location.href} target="_self">
            Reload the page
          </a>
        </p>
      </Empty>
    );
  }
}
