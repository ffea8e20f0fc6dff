// Keeps the page up to date. It replaces the element with data-page, and never what people are writing.
"use strict";

const PAUSE = 5000; // Milliseconds between two attempts to reach the server.
const FOCUSABLE = "a[href], button, summary, textarea, select, input";
// The part of the page that is kept up to date. It is null after its request was deleted, which can happen during any await.
let live = document.querySelector("[data-page]");
let served = live?.innerHTML; // Before local times were written into it.
let upToDateAt = new Date();
let shownAt = performance.now();
let retry;
let sending = null; // The form that waits for its answer, which says what has become of it.
const rejected = document.getElementById("note-rejected");

// --- Notes, which stay in view -------------------------------------------------------------------

// The browser's own way to write times, if the page is in its language.
const page = document.documentElement.lang;
const language = navigator.language.slice(0, 2) === page.slice(0, 2) ? navigator.language : page;

function note(name, text) {
  const shown = document.getElementById(`note-${name}`);
  for (const time of shown.querySelectorAll("time")) {
    time.textContent = upToDateAt.toLocaleTimeString(language);
  }
  if (text) shown.querySelector("span").textContent = text;
  if (shown.hidden) shown.hidden = false; // Screen readers would say it again.
}

function clear(...names) {
  for (const name of names) document.getElementById(`note-${name}`).hidden = true;
}

// Why a form has done nothing, with what was written into it. Only the user or the next form removes it.
function reject(text, form) {
  const comment = form?.querySelector("textarea")?.value.trim() ?? "";
  rejected.querySelector("q").textContent = comment;
  rejected.querySelector(".kept").hidden = !comment;
  note("rejected", text);
}

// --- Updates -------------------------------------------------------------------------------------

// One at a time: an answer that is late would replace a newer one, and stay.
let updating = false;
let again = false;
let took = 0; // Milliseconds for the last update.
let composing = false; // Chinese is written in several steps, which a new text field would end.

async function update() {
  again = true;
  if (updating || composing) return;
  updating = true;
  try {
    while (again && live) {
      again = false;
      await load();
    }
  } finally {
    updating = false;
  }
}

async function load() {
  clearTimeout(retry);
  const began = performance.now();
  const answer = await fetch(live.dataset.page).catch(() => null);
  const text = await answer?.text().catch(() => null);
  took = performance.now() - began;
  if (answer?.ok && text) return show(text);
  if (answer?.status === 404 && live.dataset.events) return deleted();
  retry = setTimeout(update, PAUSE);
  if (answer?.status === 401) return note("ended");
  if (!answer || answer.ok || answer.status >= 500) return note("away");
  note("refused", parse(text).querySelector("[role=alert]")?.textContent ?? text);
}

function parse(text) {
  return new DOMParser().parseFromString(text, "text/html");
}

function show(text) {
  const fetched = parse(text);
  const latest = fetched.querySelector("[data-page]");
  upToDateAt = new Date();
  clear("away", "ended", "refused");
  if (!latest || !live) return;
  for (const part of ["header", "#stops"]) {
    const [old, now] = [document, fetched].map((each) => each.querySelector(part));
    if (old.innerHTML !== now.innerHTML && !old.contains(document.activeElement)) old.replaceWith(now);
  }
  document.title = fetched.title;
  live.dataset.version = latest.dataset.version;
  if (latest.innerHTML === served) return;
  served = latest.innerHTML;
  const changed = Boolean(live.dataset.plan && latest.dataset.plan) && live.dataset.plan !== latest.dataset.plan;
  const recreated = live.dataset.uid !== latest.dataset.uid;
  const focused = live.contains(document.activeElement) ? document.activeElement : null;
  const selection = focused?.matches("textarea") && [focused.selectionStart, focused.selectionEnd];
  const fresh = [...latest.querySelectorAll("details")];
  for (const open of live.querySelectorAll("details[open]")) {
    const same = fresh.find((each) => nameOf(each) === nameOf(open));
    const form = open.querySelector(":scope > form");
    // A form is closed if it would now do something else, before a tap that was meant for the old one answers it.
    const stays = !form || covers(shownBy(form), shownBy(same?.querySelector(":scope > form")));
    if (same) same.open = stays;
    if (stays || form.action === sending?.action || changed) continue;
    reject(rejected.dataset.closed.replace("{state}", () => latest.dataset.state), form);
  }
  if (recreated && !sending) reject(rejected.dataset.recreated, live.querySelector("details[open] > form"));
  else if (changed) rememberPlan(latest);
  live.replaceWith(latest);
  live = latest;
  prepare();
  const same = focused && [...live.querySelectorAll(FOCUSABLE)].find((each) => nameOf(each) === nameOf(focused));
  same?.focus({ preventScroll: true });
  if (selection) same?.setSelectionRange?.(...selection);
}

function shownBy(form) {
  return form?.elements.shown?.value;
}

// As on the server, a form that has said that it may start the request has covered each effect.
function covers(before, now) {
  return before === now || Boolean(before?.endsWith(" unknown") && now?.startsWith(before.replace(/unknown$/, "")));
}

// What stays the same when the page is rendered again.
function nameOf(element) {
  const summary = element.matches("details") ? element.querySelector("summary") : element;
  return element.id || summary?.id || element.getAttribute("href") || summary?.textContent.trim();
}

// People sign what they have read: if the plan is another one now, the old one stays there as well.
function rememberPlan(latest) {
  const plan = live.querySelector(":not(#before) > .rows-of-plan");
  if (!latest.querySelector("#before") || !plan) return;
  sessionStorage.setItem(keyOfPlanBefore(latest), plan.outerHTML);
  note("changed");
}

function keyOfPlanBefore(part) {
  return `plan before ${part.dataset.uid} ${part.dataset.plan}`;
}

function showPlanBefore() {
  const before = live.querySelector("#before[hidden]");
  const plan = before && sessionStorage.getItem(keyOfPlanBefore(live));
  if (!plan) return;
  before.append(parse(plan).body.firstElementChild);
  before.hidden = false;
}

function deleted() {
  unfollow();
  const form = live.querySelector("details[open] > form");
  const text = document.getElementById("note-deleted").dataset.title;
  if (form?.querySelector("textarea")?.value) reject(rejected.dataset.unsent, form);
  for (const each of live.querySelectorAll(".decide, .status, form")) each.remove();
  live.classList.add("gone");
  live = null;
  document.title = text;
  clear("away", "ended", "refused", "changed");
  note("deleted");
}

// --- Comments and decisions ----------------------------------------------------------------------

// A comment outlives an outage, a reload and a login: it stays in this tab until it was sent.
function keyOf(field) {
  const person = document.querySelector(".who b")?.textContent; // Not for the next one at this machine.
  return `comment of ${person} ${field.form.getAttribute("action")}`;
}

function prepare() {
  showPlanBefore();
  for (const field of document.querySelectorAll("textarea")) {
    const kept = sessionStorage.getItem(keyOf(field));
    if (kept !== null) field.value = kept;
  }
  for (const time of document.querySelectorAll("time[datetime]")) {
    const moment = new Date(time.dateTime);
    const local = moment.toLocaleString(language, { dateStyle: "medium", timeStyle: "short" });
    if (time.dataset.clock === undefined) time.textContent = local;
    else Object.assign(time, { textContent: clockTime(moment), title: local });
  }
  shownAt = performance.now();
}

// "03:06", with as much of the date as differs from today's.
function clockTime(moment) {
  const today = new Date();
  const format = { hour: "2-digit", minute: "2-digit", hourCycle: "h23" };
  if (moment.toDateString() !== today.toDateString()) Object.assign(format, { month: "short", day: "numeric" });
  if (moment.getFullYear() !== today.getFullYear()) format.year = "numeric";
  return moment.toLocaleString(language, format);
}

// Counts down between two updates. It starts from the server's number, because the browser's clock can be wrong.
function countDown() {
  const timer = live?.querySelector("[data-left]");
  if (!timer) return;
  const left = Math.max(0, timer.dataset.left - Math.round((performance.now() - shownAt) / 1000));
  const [hours, minutes, seconds] = [left / 3600, (left / 60) % 60, left % 60].map(Math.floor);
  const padded = (number) => String(number).padStart(2, "0");
  timer.textContent = `${hours ? `${hours}:${padded(minutes)}` : minutes}:${padded(seconds)}`;
  const meter = live.querySelector(".observation progress");
  meter.value = meter.max - left;
}

async function send(form) {
  const button = form.querySelector("button");
  button.disabled = true;
  sending = form;
  const answer = await fetch(form.action, { method: "POST", body: new URLSearchParams(new FormData(form)) })
    .catch(() => null);
  const text = await answer?.text().catch(() => null);
  button.disabled = false;
  try {
    answered(form, answer, text);
  } finally {
    sending = null;
  }
}

function answered(form, answer, text) {
  if (answer?.status === 401) {
    sessionStorage.setItem("unsent", "yes");
    return location.assign(location.pathname); // The login leads back here.
  }
  if (!answer || !text || answer.status >= 500) {
    note("unanswered");
    return update();
  }
  clear("unanswered", "unsent", "changed", "rejected");
  if (!answer.ok) {
    const page = parse(text);
    const why = page.querySelector("#note-rejected:not([hidden]) span")?.textContent;
    reject(why ?? `${rejected.dataset.unsent} ${page.querySelector("main [role=alert]")?.textContent ?? text}`, form);
    return why && page.querySelector("[data-page]")?.dataset.page === live?.dataset.page ? show(text) : update();
  }
  for (const field of form.querySelectorAll("textarea")) sessionStorage.removeItem(keyOf(field));
  const path = new URL(answer.url).pathname;
  if (answer.redirected && path !== location.pathname) return location.assign(path);
  show(text);
  scrollTo(0, 0); // The confirmation is at the top.
}

document.addEventListener("submit", (event) => {
  if (!event.target.closest("[data-page]") || event.target.method !== "post") return;
  event.preventDefault();
  send(event.target);
});
document.addEventListener("input", (event) => {
  if (event.target.matches("textarea")) sessionStorage.setItem(keyOf(event.target), event.target.value);
});
document.addEventListener("compositionstart", () => (composing = true));
document.addEventListener("compositionend", () => {
  composing = false;
  if (again) update();
});
document.getElementById("note-changed").addEventListener("click", () => {
  clear("changed");
  live?.querySelector("#before")?.setAttribute("open", "");
});
rejected.querySelector(".dismiss").addEventListener("click", (event) => {
  event.preventDefault();
  clear("rejected");
});
// Without this, "today" is the day in UTC.
for (const field of document.querySelectorAll("input[name=zone]")) {
  field.value = Intl.DateTimeFormat().resolvedOptions().timeZone;
}

// --- When to update ------------------------------------------------------------------------------

// Only while the tab is shown: a browser opens six connections to a server, and would load no more tabs.
let events = null;

function follow() {
  if (events || document.hidden || !live?.dataset.events) return;
  events = new EventSource(live.dataset.events);
  events.onmessage = (event) => {
    if (JSON.parse(event.data).version !== live?.dataset.version) update();
  };
  events.onerror = () => {
    // After a lost connection the browser connects again, but not after an error, such as a proxy's 502.
    if (events?.readyState !== EventSource.CLOSED) return;
    unfollow();
    setTimeout(follow, PAUSE);
    update();
  };
}

function unfollow() {
  events?.close();
  events = null;
}

// More often while a request runs, so each version of the page says how often. Lists of thousands take long, and are
// read less often.
function updateRegularly() {
  if (!live) return;
  setTimeout(() => {
    if (!document.hidden) update();
    updateRegularly();
  }, Math.max(live.dataset.every * 1000, 10 * took));
}

if (live) {
  prepare();
  if (sessionStorage.getItem("unsent")) {
    sessionStorage.removeItem("unsent");
    note("unsent");
  }
  follow();
  document.addEventListener("visibilitychange", () => {
    if (document.hidden) return unfollow();
    follow();
    update();
  });
  updateRegularly();
  setInterval(countDown, 1000);
} else if (document.getElementById("logged-out")) {
  sessionStorage.clear();
}
