import { useState } from 'preact/hooks';
import { chooseTime, timeRange } from '../../live/time-range';
import { lastNight, spanMs, yesterday, type TimeRange } from '../../live/time-span';
import { Button } from '../button';
import { Choices } from '../choices';
import { Icon } from '../icon';
import { Menu } from '../menu';
import { momentText } from '../time';
import styles from './time-picker.module.css';

const SPANS: readonly string[] = ['1h', '3h', '24h', '7d'];
const NIGHTS = [
  ['Last night', lastNight],
  ['Yesterday', yesterday],
] as const;

interface TimePickerProps {
  /** What the page shows if nothing is chosen; '' if that is everything. */
  readonly usual: string;
}

/** The time that is shown, the same on all pages: a span until now, a word for one that is over, or from and to. */
export function TimePicker({ usual }: TimePickerProps) {
  const { since, until } = timeRange.value;
  const span = normal(since || usual);
  const isPast = until !== '' || (since !== '' && !/^\d+[mhd]$/.test(since));
  return (
    <span class={styles.picker}>
      <Choices
        label="Time span"
        look="small"
        choices={spansWith(span).map((value) => ({ value, title: value.replace(/\D/, ' $&') }))}
        value={isPast ? '' : span}
        onChange={(value) => chooseTime({ since: value, until: '' })}
      />
      <Menu
        look="quiet"
        title={
          <>
            <span class="cut">{isPast ? rangeText(timeRange.value) : 'Custom range'}</span>
            <Icon name="down" />
          </>
        }
      >
        {NIGHTS.map(([title, rangeAt]) => (
          <button type="button" key={title} onClick={() => chooseTime(rangeAt(Date.now()))}>
            {title}
          </button>
        ))}
        <FromTo key={`${since} ${until}`} />
        {usual === '' && (since || until) && (
          <button type="button" onClick={() => chooseTime({ since: '', until: '' })}>
            All times
          </button>
        )}
      </Menu>
    </span>
  );
}

/** The usual ones, and that of the page or of a link. */
const spansWith = (span: string): readonly string[] =>
  spanMs(span) === undefined || SPANS.includes(span) ? SPANS : [...SPANS, span].sort((a, b) => spanMs(a)! - spanMs(b)!);

/** Links can have `168h`. */
const normal = (span: string): string => (span === '168h' ? '7d' : span);

function rangeText({ since, until }: TimeRange): string {
  const [from, to] = [since, until].map((text) => (Number.isNaN(Date.parse(text)) ? text : shortMoment(text)));
  return `${from} – ${to || 'now'}`;
}

const shortMoment = (text: string): string => momentText(Date.parse(text)).replace(/:\d\d$/, '');

/** As the browser writes local times into its fields. */
function localText(text: string): string {
  const ms = Date.parse(text);
  if (Number.isNaN(ms)) return '';
  return new Date(ms - new Date(ms).getTimezoneOffset() * 60_000).toISOString().slice(0, 16);
}

function FromTo() {
  const { since, until } = timeRange.value;
  const [from, setFrom] = useState(localText(since));
  const [to, setTo] = useState(localText(until));
  const isValid = from !== '' && (to === '' || to > from);
  const iso = (text: string): string => (text === '' ? '' : new Date(text).toISOString());
  return (
    <div class={styles.range}>
      <label>
        From
        <input type="datetime-local" value={from} onInput={({ currentTarget }) => setFrom(currentTarget.value)} />
      </label>
      <label>
        To
        <input type="datetime-local" value={to} onInput={({ currentTarget }) => setTo(currentTarget.value)} />
      </label>
      <Button
        isOff={!isValid && 'Enter a start time. The end is optional, and must be later.'}
        onClick={() => chooseTime({ since: iso(from), until: iso(to) })}
      >
        Show
      </Button>
    </div>
  );
}
