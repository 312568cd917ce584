// Each page in Chromium. The tests share one node and one tab, and run in this order: later ones use what earlier ones have made.

import './subjects/login.js';
import './subjects/listeners.js';
import './subjects/plugins.js';
import './subjects/status.js';
import './subjects/topics.js';
import './subjects/rules.js';
import './subjects/access.js';
import './subjects/requests.js';
import './subjects/shipped.js';
import './subjects/client.js';
import './subjects/changes.js';
import './subjects/brokers.js';
import './subjects/truth.js';
import './subjects/manual.js';
import './subjects/crowded.js';
import './subjects/stop.js';
