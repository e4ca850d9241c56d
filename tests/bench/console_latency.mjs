// The time from a write on one peer to its display in the console of another
//
//   ./run bench console_latency [WRITES]
import { setTimeout as sleep } from "node:timers/promises";
import { World } from "../browser/support/browser.mjs";

const writes = Number(process.argv[2] ?? 200);
const PAUSE_MS_MAX = 300; // Random pauses, so that writes fall into every phase of the page's loop.

// Returns the time from before `write` is called until the page's heading or list shows `text`.
async function measure(page, text, write) {
  await page.evaluate((text) => {
    window.appeared = new Promise((resolve) => {
      const main = document.querySelector("main");
      const observer = new MutationObserver(() => {
        if (!main.textContent.includes(text)) return;
        resolve(Date.now());
        observer.disconnect();
      });
      observer.observe(main, { subtree: true, childList: true, characterData: true });
    });
  }, text);
  const start = Date.now();
  await write();
  return (await page.evaluate(() => window.appeared)) - start;
}

function report(name, times) {
  times.sort((a, b) => a - b);
  const at = (share) => times[Math.ceil(share * times.length) - 1];
  console.log(`${name}: median ${at(0.5)} ms, p99 ${at(0.99)} ms, max ${at(1)} ms`);
}

if (!Number.isInteger(writes) || writes < 1) throw new Error("WRITES must be a number from 1");
const world = await World.start();
try {
  const { demo } = world;
  const path = await demo.declare({ title: "Latency" });
  for (let i = 0; i < 20; ++i) await demo.api(1, "POST", `${path}/tasks`, { text: `Task ${i}` });
  const tab = await world.openAsOperator(3);
  console.log(`${writes} writes on peer 1 for each page, and a browser on peer 3`);
  for (const [name, address] of [
    ["incident page", path],
    ["incident list", "/incidents"],
  ]) {
    await demo.api(1, "PATCH", path, { title: `Ready for the ${name}` });
    await tab.go(address);
    await tab.sees(`Ready for the ${name}`);
    const times = [];
    for (let i = 0; i < writes; ++i) {
      await sleep(Math.random() * PAUSE_MS_MAX);
      const title = `Write ${i} for the ${name}`;
      times.push(await measure(tab.page, title, () => demo.api(1, "PATCH", path, { title })));
    }
    report(name, times);
  }
} finally {
  await world.stop();
}
