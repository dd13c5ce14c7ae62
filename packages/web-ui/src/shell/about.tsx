import { contentPath, settings } from '../settings';

/** The agent serves the manual of its own version. */
export const ManualLink = () => (
  <a href={`${contentPath}manual/index.html`} target="_blank">
    Manual
  </a>
);

export const About = ({ class: style }: { readonly class: string | undefined }) => (
  <p class={style}>
    <span title={`Tribune ${settings.build}, compatible with Consul ${settings.version}`}>
      Tribune {settings.build.split('+')[0]}
    </span>
    <ManualLink />
  </p>
);
