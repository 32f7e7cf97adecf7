// Polls the page's JSON. It does not stream: a browser opens only six connections to a host, and each stream would
// hold one.
const POLL_SECONDS = 1;
const TIMEOUT_MILLIS = 30000;

export const isFromConsole = response => response.headers.get("Content-Type") === "application/json";

/** Returns the page's JSON as the answer, or the problem for which there is none at the moment. */
async function poll() {
  try {
    const response = await fetch(location.href, {headers: {Accept: "application/json"}, signal: AbortSignal.timeout(TIMEOUT_MILLIS)});
    if (!isFromConsole(response)) return {problem: `A proxy in front of the console answers with HTTP ${response.status}`};
    // A search that failed at first has found its page.
    if (response.redirected) return {redirect: response.url};
    const answer = await response.json();
    return response.status < 500 ? {answer} : {problem: `The console reports "${answer.error}"`};
  } catch {
    return {problem: "The console does not answer"};
  }
}

/**
 * Polls while the tab is visible, and returns a function that makes it poll at once. The listener's `answered` returns
 * the seconds until the next poll: Infinity for none, or nothing for the default.
 */
export function follow(listener) {
  let wake = () => {};
  const pause = seconds => new Promise(resolve => {
    wake = resolve;
    if (Number.isFinite(seconds)) setTimeout(resolve, 1000 * seconds);
  });
  (async () => {
    while (true) {
      const {answer, problem, redirect} = await poll();
      if (redirect) return location.replace(redirect);
      if (problem) listener.failed(problem);
      await pause((answer && listener.answered(answer)) ?? POLL_SECONDS);
      if (document.hidden) await new Promise(resolve => document.addEventListener("visibilitychange", resolve, {once: true}));
    }
  })();
  return () => wake();
}
