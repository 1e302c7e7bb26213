'use strict';
/* Unpacks the recording: events with their causes and effects, messages, and the state of the nodes after any event. */
const model = (() => {
  // Characters that control the text around them would make it read as something else.
  const CONTROL = /[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069]/g;
  const spelledOut = (c) => '\\u' + c.charCodeAt(0).toString(16).padStart(4, '0');
  const data = JSON.parse(document.getElementById('data').textContent, (name, value) =>
    typeof value === 'string' ? value.replace(CONTROL, spelledOut) : value);
  const GAP = '\u00a4', CHECKPOINT = 400;
  const events = [], flightsFrom = new Map(), operations = [], segments = [], disks = [], faults = new Map();
  const nodes = data.nodes;
  let checkpoints = [];

  function unpack() {
    let t = 0, line = 0;
    data.events.forEach((e, id) => {
      t += e[0];
      line += data.lines[id];
      events.push({ id, line, t, place: data.places[e[1]], kind: data.kinds[e[2]], form: e[3], numbers: e[4],
        causes: e[5].map(back => id - back), effects: [], io: e[6] || 0, fact: e[7] || [], notes: [], flight: null });
    });
    for (const e of events) for (const cause of e.causes) events[cause].effects.push(e.id);
    for (const f of data.flights) {
      const sent = events[f[0]];
      const flight = { sent, to: data.places[f[1]], kind: data.messageKinds[f[2]], fate: ['arrives', 'lost', 'cut'][f[3]],
        t: f[4] < 0 ? -1 : sent.t + f[4], again: f[5] < 0 ? -1 : sent.t + f[5], label: fill(f[6], f[7]), got: [] };
      sent.flight = flight;
      flightsFrom.set(sent.id, flight);
    }
    for (const e of events) {
      if (e.kind !== 'got') continue;
      for (const cause of e.causes) {
        const flight = events[cause].flight;
        if (flight && flight.to === e.place) { flight.got.push(e); e.came = flight; }
      }
    }
    data.operations.forEach((o, id) => operations.push({ id, client: o[0], words: o[1],
      begun: o[2], ended: o[3], outcome: o[4], index: o[5], effect: o[6], number: o[7], culprit: data.conflict.includes(id) }));
  }

  /* Puts numbers into the gaps of a form. */
  function fill(form, numbers) {
    let i = 0;
    return data.forms[form].replace(/\u00a4/g, () => numbers[i++]);
  }

  /* What happened, without the name of the event's own place. */
  function text(e) { return fill(e.form, e.numbers); }

  function fresh() {
    return { role: 'down', term: 0, leader: 0, up: false, paused: false, halted: false, commit: 0, applied: 0, members: '', membersOf: 0, voters: [], outgoing: [], learners: [],
      base: 0, baseTerm: 0, covered: new Map(), log: new Map(), last: 0, synced: 0, diskTerm: 0, vote: 0, disk: new Map(), diskBase: 0, pending: [] };
  }

  function copy(state) {
    return state.map(n => ({ ...n, covered: new Map(n.covered), log: new Map(n.log), disk: new Map(n.disk), pending: n.pending.slice() }));
  }

  function enter(node, entries, io) {
    for (const [index, term, words] of entries) {
      node.last = index;
      node.log.set(index, { term, words, io });
    }
  }

  function cutLog(node, from) {
    for (const index of [...node.log.keys()]) if (index >= from) node.log.delete(index);
    node.last = Math.min(node.last, from - 1);
  }

  function base(node, index, term) {
    node.base = index; node.baseTerm = term; node.last = Math.max(node.last, index);
    // For entries covered by a snapshot, keep the terms that this node knows from its own copies.
    for (const i of [...node.log.keys()]) if (i <= index) { node.covered.set(i, node.log.get(i).term); node.log.delete(i); }
    if (index > 0) node.covered.set(index, term);
  }

  function settle(node, io) {
    node.synced = Math.max(node.synced, io);
    node.pending = node.pending.filter(write => {
      if (write.io > node.synced) return true;
      // The disk is tracked separately from the in-memory log, because a truncation may not have reached it yet.
      if (write.truncate > 0) for (const index of [...node.disk.keys()]) if (index >= write.truncate) node.disk.delete(index);
      if (write.base >= 0) {
        node.diskBase = write.base;
        for (const index of [...node.disk.keys()]) if (index <= write.base) node.disk.delete(index);
      }
      for (const [index, term] of write.entries) node.disk.set(index, term);
      return false;
    });
  }

  const apply = {
    role: (n, c) => { n.role = c[3]; n.term = c[4]; n.leader = c[5]; },
    started: (n, c) => {
      const covered = n.covered;
      for (const [i, entry] of n.log) if (i <= c[5]) covered.set(i, entry.term);
      for (const i of [...covered.keys()]) if (i > c[5]) covered.delete(i);
      Object.assign(n, fresh(), { up: true, role: 'follower', term: c[3], diskTerm: c[3], vote: c[4], members: n.members, membersOf: n.membersOf,
        voters: n.voters, outgoing: n.outgoing, learners: n.learners, covered });
      base(n, c[5], c[6]);
      n.commit = c[5]; n.applied = c[5];
      enter(n, c[7], 0);
      n.diskBase = c[5];
      for (const [index, entry] of n.log) n.disk.set(index, entry.term);
    },
    batch: (n, c) => {
      n.pending.push({ io: c[3], truncate: c[6], base: c[7], entries: c[9] });
      if (c[6] > 0) cutLog(n, c[6]);
      if (c[7] >= 0) {
        if (c[6] === 1) { n.covered.clear(); n.last = 0; n.commit = c[7]; n.applied = c[7]; }
        base(n, c[7], c[8]);
      }
      enter(n, c[9], c[3]);
    },
    // What the simulated disk itself holds; the log store may have reported more than it wrote.
    synced: (n, c) => { settle(n, c[3]); n.diskTerm = c[4]; n.vote = c[5]; },
    commit: (n, c) => { n.commit = c[3]; },
    applied: (n, c) => { n.applied = c[3]; },
    members: (n, c) => { [, , , n.members, n.membersOf, n.voters, n.outgoing, n.learners] = c; },
    down: n => { n.up = false; n.paused = false; n.role = 'down'; n.leader = 0; },
    up: n => { n.up = true; n.halted = false; n.role = 'host'; },
    wiped: n => { Object.assign(n, fresh()); },
    paused: n => { n.paused = true; },
    resumed: n => { n.paused = false; },
    halted: n => { n.halted = true; },
  };

  /* Collects checkpoints, role segments, disk writes and anomalies of single events in one pass. */
  function walk() {
    const state = [null];
    for (let n = 1; n <= nodes; n++) { state.push(fresh()); segments.push([]); disks.push([]); }
    segments.push([]); disks.push([]);
    const votes = new Map();
    let at = 0;
    const run = after => {
      while (at < data.changes.length && data.changes[at][0] <= after) {
        if (at % CHECKPOINT === 0) checkpoints.push({ at, state: [null, ...copy(state.slice(1))] });
        const c = data.changes[at++], n = state[c[1]], t = c[0] < 0 ? 0 : events[c[0]].t;
        const before = { up: n.up, last: n.last, commit: n.commit };
        // A new disk or a new replica is another voter.
        if (c[2] === 'wiped' || c[2] === 'started' && c[3] === 0 && n.role === 'host') {
          for (const key of [...votes.keys()]) if (key.startsWith(c[1] + '/')) votes.delete(key);
        }
        track(c, n, t);
        apply[c[2]](n, c);
        segment(c[1], n, t);
        if (c[2] === 'batch' && c[6] === 1 && c[7] >= 0 && c[7] <= before.commit && c[0] >= 0) {
          installs(c[0], c[1]).notes.push(`replaces its log with a snapshot of entry ${c[7]}, although it had already committed up to ${before.commit}`);
        }
      }
    };
    run(-1);
    for (const e of events) { notice(e, state, votes); run(e.id); }
    const end = events.length ? events[events.length - 1].t : 0;
    segments.forEach(list => list.forEach((s, i) => { s.to = i + 1 < list.length ? list[i + 1].t : end; }));
    disks.forEach(list => list.forEach(w => { if (w.to < 0) { w.to = end; w.fate = 'pending'; } }));
  }

  /* The event by which a node announced the installation of a snapshot, the last one before a change. */
  function installs(after, node) {
    for (let id = after; id >= 0 && events[id].t === events[after].t; id--) {
      if (events[id].place === 'n' + node && events[id].fact[0] === 'installs') return events[id];
    }
    return events[after];
  }

  function track(c, n, t) {
    const list = disks[c[1]];
    if (c[2] === 'batch') list.push({ t, to: -1, io: c[3], fate: 'pending' });
    if (c[2] === 'synced') for (const w of list) if (w.to < 0 && w.io <= c[3]) { w.to = t; w.fate = 'synced'; }
    if (c[2] === 'down' || c[2] === 'wiped') {
      const fate = c[2] === 'wiped' || c[3] > 0 ? 'lost' : 'kept';
      for (const w of list) if (w.to < 0) { w.to = t; w.fate = fate; }
    }
  }

  function segment(id, n, t) {
    const role = n.halted ? 'halted' : n.paused ? 'paused' : n.up ? n.role : 'down';
    const list = segments[id], last = list[list.length - 1];
    if (last && last.role === role && last.term === n.term) return;
    if (last && last.t === t) { last.role = role; last.term = n.term; return; }
    list.push({ t, to: t, role, term: n.term });
  }

  /* Notes anomalies: promises that the disk does not back, second votes, stale reads. */
  function notice(e, state, votes) {
    settlePromises(e, state);
    const id = Number(e.place.slice(1)), n = e.place[0] === 'n' ? state[id] : null;
    if (e.place[0] === 'c' && e.kind === 'sent') e.ahead = state.reduce((best, other, node) => other && other.commit > best.commit ? { t: e.t, node, commit: other.commit } : best, { commit: 0 });
    if (!n) return;
    const [fact, ...details] = e.fact;
    // Counted by the simulator independently of the engine, by the node's current configuration.
    if (fact === 'few') e.notes.push(details[0]);
    if (fact === 'reads' && details[1].length) e.notes.push(details[1][1]);
    // Only its sender answers for a message.
    const [term, to] = fact === 'grants' || fact === 'votes' && details[1] === id ? details : [0, 0];
    if (term) {
      const known = votes.get(id + '/' + term);
      if (known && known.to !== to) {
        e.notes.push(`votes twice in term ${term}: it already voted for n${known.to} at ${millis(known.t)} ms`);
      } else votes.set(id + '/' + term, { to, t: e.t });
    }
    // A later term on the disk rules out a second vote, too.
    if (fact === 'grants' && (n.diskTerm < term || n.diskTerm === term && n.vote !== to)) {
      e.notes.push(`grants a vote that is not on its disk: the disk has term ${n.diskTerm}, ${n.vote ? 'vote for n' + n.vote : 'no vote'}`);
    }
    if (fact === 'campaigns' && (n.diskTerm < details[0] || n.diskTerm === details[0] && n.vote !== id)) {
      e.notes.push(`campaigns in term ${details[0]}, but its vote for itself is not on its disk: the disk has term ${n.diskTerm}, ${n.vote ? 'vote for n' + n.vote : 'no vote'}`);
    }
    if (fact === 'ack' && e.kind === 'sent') kept(e, n, details[0]);
    if (e.kind === 'got' && e.came && !['client', 'relay', 'extension'].includes(e.came.kind)) heard.set(id, e.t);
    asked(e, id);
    if (fact === 'reads') {
      const index = details[0], own = n.commit <= n.base ? n.baseTerm : (n.log.get(n.commit) || {}).term;
      if (n.role === 'leader' && (own || 0) < n.term) {
        e.notes.push(`serves a read as leader of term ${n.term} before an entry of that term is committed: it cannot know yet what earlier leaders committed`);
      }
      const since = pending.get(id);
      if (since && since.commit > index) {
        e.notes.push(`serves a stale read: it reads at index ${index}, but n${since.node} had already committed up to ${since.commit} when the client asked, at ${millis(since.t)} ms`);
      }
      if (since && n.role === 'leader' && !data.leases && (n.voters.length > 1 || n.outgoing.length) && !(heard.get(id) >= since.came)) {
        e.notes.push(`serves a read without having heard from any other node since the request arrived, at ${millis(since.came)} ms: it cannot know that it is still the leader`);
      }
      pending.delete(id);
    }
  }

  /* Delayed replies promise what their node had when it created them, which is known once its writes of that instant
     are reported. */
  let given = [];

  function settlePromises(e, state) {
    if (given.length && (e.kind === 'synced' || e.t !== given[0].t || e.place !== given[0].place)) {
      for (const hold of given) {
        const [, index, until] = hold.fact;
        hold.promise = { ...state[Number(hold.place.slice(1))].log.get(index), until };
      }
      given = [];
    }
    if (e.kind === 'held' && e.fact[0] === 'ack') given.push(e);
  }

  /* Notes a reply that promises an entry which is not on the disk when the reply is sent. */
  function kept(e, n, index) {
    if (index <= n.diskBase || index <= n.base) return;
    const hold = e.causes.map(id => events[id]).find(cause => cause.promise), said = hold ? hold.promise : n.log.get(index) || {};
    let last = n.diskBase;
    while (n.disk.has(last + 1)) last++;
    if (last >= index && (!said.term || n.disk.get(index) === said.term)) return;
    const there = last < index ? (last ? `the log on disk ends at entry ${last}` : 'the log on disk is empty') : `the disk has entry ${index} of term ${n.disk.get(index)}`;
    e.notes.push(`acknowledges entry ${index}${said.term ? ' of term ' + said.term : ''}, which is not on its disk: ${there}`
      + (hold && said.io > said.until ? `; the reply waited for io ${said.until}, but io ${said.io} writes the entry` : ''));
  }

  /* The last entry on disk, and the first difference between the disk and the in-memory log. */
  function onDisk(n) {
    let last = n.diskBase, differs = '';
    for (const [index, term] of n.disk) {
      last = Math.max(last, index);
      const own = n.log.get(index);
      if (!differs && index > n.base && (!own || own.term !== term)) differs = ` (${index}@${term} on disk, ${own ? index + '@' + own.term : 'none'} in memory)`;
    }
    return 'up to ' + last + differs;
  }

  /* By node: the first pending read with the highest commitIndex anywhere when its client asked; and the time of the
     last message from another node. */
  const pending = new Map(), heard = new Map();

  function asked(e, id) {
    if (e.kind === 'role' || e.kind === 'started' || e.fact[0] === 'excuse') pending.delete(id);
    if (e.fact[0] === 'read' && !pending.has(id) && e.causes.length) pending.set(id, { ...events[e.causes[0]].ahead, t: events[e.causes[0]].t, came: e.t });
  }

  /* The state of the nodes after an event; index 0 is unused. */
  function stateAt(id) {
    let from = checkpoints[0] || { at: 0, state: [null] };
    for (let low = 0, high = checkpoints.length - 1; low <= high;) {
      const middle = (low + high) >> 1, mark = checkpoints[middle];
      if (mark.at === 0 || data.changes[mark.at - 1][0] <= id) { from = mark; low = middle + 1; } else high = middle - 1;
    }
    const state = [null, ...copy(from.state.slice(1))];
    for (let at = from.at; at < data.changes.length && data.changes[at][0] <= id; at++) {
      const c = data.changes[at];
      apply[c[2]](state[c[1]], c);
    }
    return state;
  }

  function gatherFaults() {
    for (const f of data.faults) faults.set(f[0], { id: f[0], name: f[1], need: f[2] || '', bars: [] });
    const end = events.length ? events[events.length - 1].t : 0;
    for (const e of events) {
      if (e.kind !== 'fault') continue;
      const [fact, id, words, victim] = e.fact, fault = faults.get(id);
      if (fact === 'heals') faults.forEach(f => f.bars.forEach(bar => { bar.to = bar.open ? e.t : bar.to; bar.open = false; }));
      else if (fault && fact === 'begins') fault.bars.push({ t: e.t, to: end, open: true, event: e, words, victim });
      else if (fault) { const bar = fault.bars[fault.bars.length - 1]; if (bar) { bar.to = e.t; bar.open = false; bar.ended = e; } }
    }
  }

  /* The role of a node in the configuration that another node uses. */
  function standing(node, { voters, outgoing, learners }) {
    if (voters.includes(node)) return outgoing.length && !outgoing.includes(node) ? 'voter, joining' : 'voter';
    if (outgoing.includes(node)) return 'voter, leaving';
    return learners.includes(node) ? 'learner' : 'not a member';
  }

  /* Whether the heal found anything to heal. */
  function healed() {
    const heal = events.find(e => e.fact[0] === 'heals');
    if (!heal) return false;
    const state = stateAt(heal.id - 1);
    return state.some(n => n && (!n.up || n.paused)) || [...faults.values()].some(f => f.bars.some(bar => bar.t < heal.t && bar.to >= heal.t));
  }

  /* The transitive causes of some events, up to a number of steps back. */
  function before(ids, depth) {
    const seen = new Set(ids);
    let edge = [...ids];
    for (let d = 0; d < depth && edge.length; d++) {
      const next = [];
      for (const id of edge) for (const cause of events[id].causes) if (!seen.has(cause)) { seen.add(cause); next.push(cause); }
      edge = next;
    }
    return seen;
  }

  function millis(t) { return (t / 1e6).toFixed(3); }

  unpack();
  walk();
  gatherFaults();
  const broken = events.findLast ? events.findLast(e => e.kind === 'broken') : null;
  const steps = data.steps.filter(id => id >= 0).map(id => events[id]);
  const failure = data.brokenAt < 0 ? null : broken || events[events.length - 1] || null;
  return { data, nodes, clients: data.clients, events, operations, segments, disks, faults, steps, failure, heal: data.heal,
    text, standing, healed: healed(), stateAt, onDisk, before, millis, end: events.length ? events[events.length - 1].t : 1 };
})();
