// The pages are complete without this script. It adds live updates, local times, a theme switch and keys.
'use strict';
const main = document.querySelector('main');
const live = document.getElementById('live');
const theme = document.getElementById('theme');
const root = document.documentElement;
const INTERVAL_MILLIS = 2000;
const stale = document.getElementById('stale');
let paused = false;
let shownAt = new Date();

function showLocalTimes(within) {
  for (const time of within.querySelectorAll('time')) {
    const moment = new Date(time.dateTime);
    const local = new Date(moment - moment.getTimezoneOffset() * 60000);
    time.textContent = local.toISOString().slice(0, 19).replace('T', ' ');
    time.title = moment.toString();
  }
}

// Changes only what differs, so that focus, selection, scrolling and what was typed or opened stay.
function patch(old, fresh) {
  if (old.nodeName !== fresh.nodeName) {
    old.replaceWith(fresh);
  } else if (old.nodeType === Node.TEXT_NODE) {
    if (old.data !== fresh.data) old.data = fresh.data;
  } else if (old.nodeName !== 'FORM' && !old.isEqualNode(fresh)) {
    for (const name of old.getAttributeNames()) {
      if (name !== 'open' && !fresh.hasAttribute(name)) old.removeAttribute(name);
    }
    for (const {name, value} of fresh.attributes) old.setAttribute(name, value);
    const before = [...old.childNodes];
    const after = [...fresh.childNodes];
    after.forEach((child, i) => i < before.length ? patch(before[i], child) : old.append(child));
    before.slice(after.length).forEach(child => child.remove());
  }
}

function showState(answered) {
  [live.textContent, live.className] =
      paused ? ['Paused', 'cancelled'] : answered ? ['Live', 'succeeded'] : ['No answer', 'failed'];
  live.hidden = main.dataset.live !== 'true';
}

// Says why the page could not be brought up to date, or nothing if it could.
function showStale(reason) {
  stale.hidden = !reason;
  stale.textContent = reason && `${reason}. This page shows how things were at ${shownAt.toLocaleTimeString()}.`;
}

// A row's link stands for the row, whose place changes when others arrive.
function update(fresh) {
  const chosen = document.activeElement?.closest('td > a')?.getAttribute('href');
  showLocalTimes(fresh);
  document.title = fresh.title;
  patch(main, fresh.querySelector('main'));
  shownAt = new Date();
  if (chosen && document.activeElement?.getAttribute('href') !== chosen) {
    [...main.querySelectorAll('td > a')].find(link => link.getAttribute('href') === chosen)?.focus({preventScroll: true});
  }
}

async function refresh() {
  const start = performance.now();
  if (!paused && !document.hidden) {
    try {
      // The page's own address may contain a password, which fetch refuses.
      const reply = await fetch(location.origin + location.pathname + location.search, {signal: AbortSignal.timeout(20000)});
      const fresh = new DOMParser().parseFromString(await reply.text(), 'text/html');
      // The page of an outage says so itself.
      const current = reply.ok || fresh.title === document.title;
      if (current) update(fresh);
      showStale(current ? '' : fresh.querySelector('h1').textContent);
      showState(reply.ok);
    } catch {
      showStale('The cluster does not answer');
      showState(false);
    }
  }
  // A page that is costly for the cluster is asked for less often.
  if (!live.hidden) setTimeout(refresh, Math.min(15000, INTERVAL_MILLIS + 4 * (performance.now() - start)));
}

function moveInTable(step) {
  const links = [...main.querySelectorAll('td:first-child > a')];
  links[links.indexOf(document.activeElement) + step]?.focus();
}

live.onclick = () => {
  paused = !paused;
  showState(true);
};
theme.onclick = () => {
  const dark = root.dataset.theme ? root.dataset.theme === 'dark' : matchMedia('(prefers-color-scheme: dark)').matches;
  localStorage.theme = root.dataset.theme = dark ? 'light' : 'dark';
};

const keys = {
  '/': () => main.querySelector('input')?.focus(),
  j: () => moveInTable(1),
  k: () => moveInTable(-1),
  p: () => live.click(),
  t: () => theme.click(),
};
document.querySelectorAll('nav a').forEach((link, i) => keys[i + 1] = () => link.click());
document.onkeydown = event => {
  if (keys[event.key] && !(event.ctrlKey || event.metaKey || event.altKey || event.target.matches('input, select'))) {
    event.preventDefault();
    keys[event.key]();
  }
};

showLocalTimes(main);
showState(true);
if (!live.hidden) setTimeout(refresh, INTERVAL_MILLIS);
theme.hidden = false;
if (localStorage.theme) root.dataset.theme = localStorage.theme;
