import { group, retired } from './field';
import { bool, objects, text, textMap, texts } from './kinds';

const isUrl = (given: string): boolean => /^https?:/.test(given) && URL.canParse(given);
const url = (given: string): string | undefined =>
  given === '' || isUrl(given) ? undefined : 'must be a valid http or https URL';

/** Served under this path: it must not hide the API. */
function contentPath(given: string): string | undefined {
  if (!/^[A-Za-z0-9/_-]*$/.test(given)) return 'can only contain alphanumeric, -, _, or /';
  return /^\/*v\d+\/*$/.test(given) ? "cannot be 'v[0-9]'" : undefined;
}

const isObject = (given: string): boolean => {
  try {
    const value = JSON.parse(given) as unknown;
    return typeof value === 'object' && value !== null && !Array.isArray(value);
  } catch {
    return false;
  }
};

/** The web UI. */
export const uiFields = {
  ui: retired(bool(false), 'ui_config.enabled'),
  ui_dir: retired(text(''), 'ui_config.dir'),
  ui_content_path: retired(text('', {}, contentPath), 'ui_config.content_path'),
  ui_config: group({
    enabled: bool(false, { flag: 'ui', help: 'Enables the built-in web UI.' }),
    dir: text('', { flag: 'ui-dir', help: 'Directory with the files of another web UI.' }),
    content_path: text('', { flag: 'ui-content-path', help: 'Path of the web UI. @default /ui/' }, contentPath),
    metrics_provider: text('', {}, (given) =>
      /^[a-z0-9_-]*$/.test(given) ? undefined : 'can only contain lower-case alphanumeric, - or _',
    ),
    metrics_provider_files: texts(),
    metrics_provider_options_json: text('', {}, (given) =>
      given === '' || isObject(given) ? undefined : 'must be a string containing a valid JSON object',
    ),
    metrics_proxy: group({
      base_url: text('', {}, url),
      path_allowlist: texts(),
      add_headers: objects(),
    }),
    dashboard_url_templates: textMap(),
  }),
};
