import './styles/tokens.css';
import './styles/base.css';
import { render } from 'preact';
import { followSignOut } from './api/sign-out';
import { startConnection } from './live/connection';
import { startTables } from './live/tables';
import { App } from './shell/app';
import { offerRegistration } from './traffic/provider';
import { markChangedValues } from './shell/changed-values';
import { startKeyboard } from './shell/keyboard';
import { loadAhead } from './shell/load-ahead';
import { pageLoader } from './shell/places';
import { address, startRouter } from './shell/router';

offerRegistration();
startRouter();
followSignOut();
startConnection();
startTables();
startKeyboard();
markChangedValues();
// Comes while the frame is drawn. The frame asks for it, too, and knows what to do if it fails.
pageLoader(address.peek().place)?.().catch(() => undefined);
render(<App />, document.body);
loadAhead();
