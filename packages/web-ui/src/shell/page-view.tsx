import { Component, type ComponentChildren } from 'preact';
import { scope } from '../api/scope';
import { isRefused } from '../live/connection';
import { Empty, Loading } from '../parts/state-view';
import { CannotBeLoaded, useLoaded } from '../parts/use-loaded';
import { loadedPage, pageLoader, type PageModule } from './places';
import { address } from './router';

/** Loads the page of the address. The former page goes at once, because it would take the new address for its own. */
export function PageView() {
  const { place } = address.value;
  const load = pageLoader(place);
  const result = useLoaded<PageModule>(load ?? (async () => ({ Page: NotFound })), place);
  const Page = load ? loadedPage(place) : NotFound;
  if (!Page) return result === 'failed' ? <CannotBeLoaded /> : <Loading />;
  // The sign-in page outlives the token that it replaces: it shows the bootstrap token after it has begun to use it.
  const isSignIn = place === 'sign-in';
  if (isRefused.value && !isSignIn) return null;
  return (
    <Guard key={isSignIn || `${scope.value} ${place}`}>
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
