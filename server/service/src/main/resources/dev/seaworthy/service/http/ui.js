// The page at /ui. The server omits default values, and sends the 64-bit numbers of a status as text.

const REFRESH_MILLIS = 2000;
const TIMEOUT_MILLIS = 10000;
// A host answers with 500 groups at a time, on the thread that runs them all.
const MILLIS_PER_GROUP = 2;
const PAGE_ROWS = 20;
const TEXT_LENGTH_MAX = 2000;

// From the worst to the best.
const HEALTH = {
  REPLICA_HALTED: ['halted here', 'bad'],
  LEADERLESS: ['no leader', 'bad'],
  DEGRADED: ['impaired', 'warn'],
  MOVING: ['moving', 'note'],
  HEALTHY: ['healthy', 'good'],
  ELSEWHERE: ['on other hosts', 'note'],
};

let token = null;
let isHost = false;
let shownGroup;
let survey = {groups: [], dueMillis: 0};
let round = new AbortController();

// Calls

/** A number stays as it was written, because a double cannot hold every long or decimal. */
const keepDigits = (key, value, context) => typeof value === 'number' ? JSON.rawJSON(context.source) : value;

async function post(path, body, signal) {
  let response, text;
  try {
    response = await fetch(path, {
      method: 'POST',
      headers: token ? {Authorization: token} : {},
      body: JSON.stringify(body),
      signal: AbortSignal.any([AbortSignal.timeout(TIMEOUT_MILLIS), signal ?? []].flat()),
    });
    text = await response.text();
  } catch {
    signal?.throwIfAborted();
    throw new Error('The server does not answer.');
  }
  if (response.ok) {
    return JSON.parse(text, keepDigits);
  }
  const message = text.startsWith('{') ? JSON.parse(text).message : text;
  const prefix = {403: 'Permission denied: ', 503: 'Unavailable: '}[response.status] ?? '';
  const reason = message.replace(/^(etcdserver|seaworthy): /, '')
      .replace(/^permission denied$/, 'this user lacks the role for it');
  throw Object.assign(new Error(prefix + reason), {
    status: response.status,
    // etcd calls a missing user an invalid argument.
    needsLogin: response.status === 401 || message === 'etcdserver: user name is empty',
  });
}

// Elements. Text reaches the document only through element(), as text nodes.

const INVISIBLE = /[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]/gu;
const escaped = character => character.split('')
    .map(unit => '\\u' + unit.charCodeAt(0).toString(16).padStart(4, '0')).join('');

function element(tag, className, ...children) {
  const node = Object.assign(document.createElement(tag), className && {className});
  for (const child of children.flat().filter(Boolean)) {
    const text = child instanceof Node ? null : String(child.rawJSON ?? child);
    const rest = text?.length > TEXT_LENGTH_MAX ? `… (${text.length} characters)` : '';
    node.append(text === null ? child : text.slice(0, TEXT_LENGTH_MAX).replace(INVISIBLE, escaped) + rest);
  }
  return node;
}

const byId = id => document.getElementById(id);
const heading = text => element('h2', '', text);
const note = (...text) => element('p', 'note', ...text);
const warning = text => element('p', 'warn', text);
const problem = text => element('p', 'bad', text);
const badge = (text, kind) => element('span', 'badge ' + kind, text);
const code = text => element('code', '', text);
const json = value => code(JSON.stringify(value));
const clock = () => new Date().toISOString().slice(11, 19) + ' UTC';
const time = instant => instant.replace('T', ' ').replace(/(\.\d+)?Z$/, '');

function table(columns, rows, ifEmpty) {
  const row = (tag, cells) => element('tr', '', cells.map(cell => element(tag, '', cell ?? '–')));
  return rows.length === 0 ? note(ifEmpty)
      : element('div', 'scroll', element('table', '', row('th', columns), rows.map(cells => row('td', cells))));
}

/** Leaves an unchanged section alone, so that it keeps its selection, focus and scroll position. */
function show(id, ...children) {
  const old = byId(id);
  const focused = old.contains(document.activeElement) && document.activeElement.id;
  const fresh = element('div', '', ...children).childNodes;
  if (fresh.length !== old.childNodes.length) {
    old.replaceChildren(...fresh);
  }
  [...fresh].forEach((it, i) => it.isEqualNode(old.childNodes[i]) || old.childNodes[i].replaceWith(it));
  if (focused) {
    (byId(focused) ?? old.querySelector('nav a[id]'))?.focus({preventScroll: true});
  }
}

const clear = (...ids) => ids.forEach(id => show(id));

// What the reader has chosen is in the fragment of the URL, so that links and the back button work.

const chosen = name => new URLSearchParams(location.hash.slice(1)).get(name);

function link(text, changes, isCurrent) {
  const all = Object.entries({...Object.fromEntries(new URLSearchParams(location.hash.slice(1))), ...changes});
  // An empty fragment would scroll to the top.
  const href = '#' + (String(new URLSearchParams(all.filter(([, value]) => value))) || '_');
  return Object.assign(element('a', '', text), {href}, isCurrent && {ariaCurrent: 'true'});
}

// A cursor leads only forwards, so this has the one before each that was offered.
const earlierCursors = new Map();

function pager(name, next) {
  const keyOf = cursor => JSON.stringify([chosen('group'), chosen('table'), name, String(cursor)]);
  if (next) {
    earlierCursors.set(keyOf(next), chosen(name));
  }
  const step = (text, cursor) => Object.assign(link(text, {[name]: cursor}), {id: `${name}-${text[0]}`});
  const isKnown = chosen(name) && earlierCursors.has(keyOf(chosen(name)));
  return element('nav', '', chosen(name) && step('First page', null),
      isKnown && step('Previous page', earlierCursors.get(keyOf(chosen(name)))), next && step('Next page', next));
}

// Replicas

function faultsOf(node, details) {
  const has = list => list?.some(it => it.node === node);
  const isSelf = details.self?.node === node;
  return [
    isSelf && details.stalled && 'applies no entries',
    isSelf && details.recovering && 'is recovering lost entries',
    has(details.unresponsive) && 'does not answer the leader',
    has(details.divergences?.map(it => it.replica)) && 'differs from other replicas',
    has(details.splitBrain) && 'has halted with a split brain',
    has(details.cloned) && 'runs as two processes',
  ].filter(Boolean);
}

/** The status has the fields of a ReplicaStatusResponse. */
function replicas(status, noun, addressOf) {
  const details = status.replica ?? {};
  const voters = [...details.voters ?? [], ...details.outgoing ?? []].map(it => it.node);
  const nodes = [...new Set([...voters, ...(details.learners ?? []).map(it => it.node)])];
  const commit = status.provisional ? null : status.commit_index;
  const rows = nodes.sort((a, b) => a.length - b.length || a.localeCompare(b)).map(node => {
    const isSelf = node === status.node;
    // Only a leader hears from all replicas.
    const isKnown = isSelf || node === status.leader || status.node === status.leader;
    const faults = faultsOf(node, details);
    const stored = isSelf ? details.lastIndex : details.peers?.find(it => it.node === node)?.matchIndex;
    const applied = isSelf && commit ? status.applied_index : null;
    const reached = isSelf ? applied : stored;
    const lag = commit && reached ? BigInt(commit) - BigInt(reached) : null;
    return [
      [node, isSelf && element('span', 'note', ' (this one)')],
      node === status.leader ? badge('leader', 'good') : !voters.includes(node) ? 'learner' : isKnown ? 'follower' : 'voter',
      stored,
      applied,
      lag === null ? null : String(lag < 0 ? 0 : lag),
      faults.length > 0 ? badge(faults[0], 'bad') : isKnown ? 'works' : badge('unknown here', 'warn'),
      addressOf?.(node) ?? '',
    ];
  });
  const scope = status.leader === status.node
      ? 'The lag counts the committed entries that this replica has not applied, or another has not stored.'
      : 'Only the leader knows the state and the lag of the others: open its page, or run seaworthy status.';
  return [
    !status.leader && problem(`This ${noun} knows no leader.`),
    ...nodes.flatMap(node => faultsOf(node, details).map(it => problem(`The replica on ${noun} ${node} ${it}.`))),
    table([noun, 'role', 'stored', 'applied', 'lag', 'state', ''], rows, 'The replicas are not known yet.'),
    note(`Term ${status.term ?? 0}, committed up to ${commit ?? 'an unknown entry'}. ${scope}`),
  ];
}

async function showMember(call, status) {
  const {members = []} = await call('/v3/cluster/member/list', {});
  const replica = {
    node: status.header.member_id,
    leader: status.leader,
    term: status.raftTerm,
    commit_index: status.raftIndex,
    applied_index: status.raftAppliedIndex,
    replica: status.replica,
  };
  const pageOf = node => (members.find(it => it.ID === node)?.clientURLs ?? []).slice(0, 1)
      .filter(url => /^https?:\/\//.test(url))
      .map(url => Object.assign(element('a', '', url), {href: url + '/ui'}))[0];
  const errors = (status.errors ?? []).filter(it => it !== 'etcdserver: no leader');
  show('server', `member ${replica.node}`, /^\d/.test(status.release) && `, release ${status.release}`);
  show('cluster', heading('Replicas'), errors.map(problem), replicas(replica, 'member', pageOf));
  await showService(call, '/service/', replica);
}

// Hosts and groups

async function showHost(call) {
  const host = await call('/v3/groups/host/status', {});
  const silent = (host.hosts ?? []).filter(node => node !== host.node && !host.reachable?.includes(node));
  const replicasOf = status => status.replica ? replicas(status, 'host')
      : status.state === 'HALTED' ? problem(`This host's replica has halted: ${status.detail}`)
      : note('This host runs no replica of the group. To see it, open the page of one of its hosts.');
  show('server', `host ${host.node}`);
  show('cluster', heading('Hosts and their catalog'),
      host.disk_trouble && problem(`The disk is ${host.disk_trouble}, and takes no writes.`),
      silent.map(node => problem(`This host does not hear from host ${node}.`)),
      replicasOf(host.catalog));
  const id = chosen('group')?.match(/^[1-9]\d*$/)?.[0];
  if (id !== shownGroup) {
    shownGroup = id;
    clear('group', 'tables', 'calls', 'parked');
  }
  if (!id) {
    return showGroups(call);
  }
  show('groups', element('nav', '', link('All groups', {group: null, table: null, rows: null, timers: null})));
  let status = {};
  await section('group', `Group ${id}`, async () => {
    status = await call('/v3/groups/replica/status', {group: id});
    return replicasOf(status);
  });
  await showService(call, `/groups/${id}/service/`, status);
}

async function surveyGroups(call) {
  const groups = [];
  for (;;) {
    const {replicas: page} = await call('/v3/groups/host/status', {with_replicas: true, after: groups.at(-1)?.group});
    if (!page) {
      const rank = it => Object.keys(HEALTH).indexOf(it.health);
      groups.sort((a, b) => rank(a) - rank(b));
      return {groups, clock: clock(), dueMillis: performance.now() + groups.length * MILLIS_PER_GROUP};
    }
    groups.push(...page.map(({replica, ...summary}) => summary));
  }
}

async function showGroups(call) {
  if (performance.now() >= survey.dueMillis) {
    survey = await surveyGroups(call);
  }
  const counts = Object.entries(HEALTH)
      .map(([health, [text, kind]]) => [survey.groups.filter(it => it.health === health).length, text, kind])
      .map(([count, text, kind]) => count > 0 && badge(`${count} ${text}`, kind));
  const from = Math.max(0, parseInt(chosen('groups')) || 0);
  const rows = survey.groups.slice(from, from + PAGE_ROWS).map(it => [
    link(it.group, {group: it.group}),
    badge(...HEALTH[it.health]),
    it.leader,
    [(it.hosts ?? it.voters ?? []).join(', '), it.lost_hosts && ` (lost: ${it.lost_hosts.join(', ')})`],
    it.detail ?? '',
  ]);
  show('groups', heading('Groups'), element('div', '', counts),
      table(['group', 'health', 'leader', 'hosts', ''], rows, 'There are no groups here.'),
      pager('groups', from + PAGE_ROWS < survey.groups.length && from + PAGE_ROWS),
      note(`The worst come first, as this host knew them at ${survey.clock}; seaworthy status asks all hosts. `,
          'Choose a group to see its replicas and its service.'));
}

// A typed service

/** Shows the failure of a call, unless a newer round has aborted it. */
function explain(failure) {
  if (failure.name === 'AbortError') {
    throw failure;
  }
  return problem(failure.message);
}

const section = async (id, title, content) => show(id, heading(title), await content().catch(explain));

async function showService(call, path, status) {
  // Any other state machine would take these calls for queries of its own.
  if (!status.replica?.serviceLog) {
    return clear('tables', 'calls', 'parked');
  }
  const ask = (method, ...values) => call(path + method, values);
  const scan = (request, cursor) => ask('$scan', {...request, limit: PAGE_ROWS, next: chosen(cursor) ?? undefined});
  let service;
  try {
    if (!status.leader) {
      throw new Error('It cannot be read without a leader.');
    }
    service = await ask('$describe');
  } catch (failure) {
    await section('tables', 'Service', () => Promise.reject(failure));
    return clear('calls', 'parked');
  }
  await Promise.all([
    section('tables', `Service ${service.service}, version ${service.version.rawJSON}`, async () => [
      service.suspended && warning('Timers and outboxes are suspended: no timer fires, and no message is relayed.'),
      ...service.tables ? await tables(service, scan)
          : [warning('Table access is off. It needs Service.withTableAccess in the code of the service, '
              + 'and root or an administrator where those exist.')],
    ]),
    service.tables ? section('calls', 'Failed calls', () => failedCalls(ask)) : clear('calls'),
    section('parked', `Parked timers: ${service.parkedTimers.rawJSON}`, () => parkedTimers(scan)),
  ]);
}

async function tables(service, scan) {
  const name = chosen('table') ?? service.tables[0]?.name;
  if (!name) {
    return [note('The service has no tables.')];
  }
  const page = await scan({table: name}, 'rows').catch(failure => ({failure}));
  const tabs = service.tables.map(it => element('span', '',
      link(it.name, {table: it.name, rows: null}, it.name === name),
      element('span', 'note', ' ', it.rows, it.rows.rawJSON === '1' ? ' row' : ' rows')));
  return [
    element('nav', '', tabs),
    page.failure ? explain(page.failure)
        : table(['key', 'value'], page.items.map(it => [json(it.key), json(it.value)]), 'There are no rows here.'),
    pager('rows', page.next),
  ];
}

async function failedCalls(ask) {
  const calls = await ask('$calls', 0, true);
  const rows = calls.slice(-PAGE_ROWS).reverse().map(it => [
    time(it.time),
    it.index,
    it.method,
    it.timer && code(it.timer),
    code([it.error, typeof it.detail === 'string' ? it.detail : JSON.stringify(it.detail)].filter(Boolean).join(': ')),
  ]);
  return [
    table(['time (UTC)', 'entry', 'method', 'timer', 'failure'], rows, 'The replica remembers no failed command or timer.'),
    note(calls.length > PAGE_ROWS && `These are the latest ${PAGE_ROWS} of ${calls.length}. `,
        'Business errors of commands are omitted here: seaworthy service calls lists them. ',
        "Failed queries are only in the server's log and metrics."),
  ];
}

async function parkedTimers(scan) {
  const page = await scan({all: 'parked'}, 'timers');
  const rows = page.items.map(it =>
      [time(it.failedAt), code(it.timer), it.method, it.arguments && json(it.arguments), code(it.failure)]);
  return [
    table(['failed (UTC)', 'timer', 'method', 'arguments', 'failure'], rows, 'There are no parked timers here.'),
    pager('timers', page.next),
  ];
}

// Refreshing and logging in

async function showAll(call) {
  if (!JSON.rawJSON) {
    throw new Error('This browser is too old: it cannot read 64-bit numbers exactly.');
  }
  // A host has none of etcd's methods.
  const status = isHost ? null : await call('/v3/maintenance/status', {})
      .catch(failure => failure.status === 501 ? null : Promise.reject(failure));
  isHost = !status;
  await (isHost ? showHost(call) : showMember(call, status));
}

/** A browser with a certificate has a user already, but that one may have too few rights. */
function offerLogin(failure) {
  if (failure.status === 403 && !token && !isHost) {
    post('/v3/auth/status', {}).then(({enabled}) => byId('login').hidden = !enabled || !!token, () => {});
  }
  throw failure;
}

/** Ends the round in progress, so that a late answer cannot replace a newer one. */
async function refresh() {
  round.abort();
  round = new AbortController();
  const {signal} = round;
  if (document.hidden) {
    return;
  }
  try {
    await showAll((path, body) => post(path, body, signal).catch(offerLogin));
    show('updated', 'updated at ', clock());
  } catch (failure) {
    if (signal.aborted) {
      return;
    }
    clear('updated', 'groups', 'group', 'tables', 'calls', 'parked');
    show('cluster', !failure.needsLogin && problem(failure.message));
    if (failure.needsLogin) {
      token = null;
      byId('login').hidden = false;
    }
  }
  byId('logout').hidden = !token;
  setTimeout(() => signal.aborted || refresh(), REFRESH_MILLIS);
}

byId('login').addEventListener('submit', async event => {
  event.preventDefault();
  const {user, password} = event.target.elements;
  const credentials = {name: user.value, password: password.value};
  password.value = '';
  try {
    ({token} = await post('/v3/auth/authenticate', credentials));
    event.target.hidden = true;
    clear('refusal');
    refresh();
  } catch (failure) {
    show('refusal', problem(failure.message));
  }
});
byId('logout').addEventListener('click', () => {
  token = null;
  refresh();
});
addEventListener('hashchange', refresh);
document.addEventListener('visibilitychange', refresh);
refresh();
